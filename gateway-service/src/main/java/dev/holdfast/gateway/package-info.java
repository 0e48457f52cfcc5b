/** The gateway service: the data plane and the control API proxy. */
@NullMarked
package dev.holdfast.gateway;

import org.jspecify.annotations.NullMarked;
