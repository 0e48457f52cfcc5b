/**
 * The records of the routing feed, which are also the content of a gateway's snapshot file. They carry the decisions
 * of the control services instead of stored resources. See ADR 58.
 */
@NullMarked
package dev.holdfast.api.feed;

import org.jspecify.annotations.NullMarked;
