/** Authentication and authorization on the control port. */
@NullMarked
package dev.holdfast.gateway.control.access;

import org.jspecify.annotations.NullMarked;
