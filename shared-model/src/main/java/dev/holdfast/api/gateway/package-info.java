/** The API of a gateway's traffic statistics. */
@NullMarked
package dev.holdfast.api.gateway;

import org.jspecify.annotations.NullMarked;
