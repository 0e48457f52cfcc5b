/** Pure logic that derives the desired endpoints of a cluster and compares them with the published state. */
@NullMarked
package dev.holdfast.failover.publication.decision;

import org.jspecify.annotations.NullMarked;
