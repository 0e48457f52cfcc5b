/** Error responses on the control port. */
@NullMarked
package dev.holdfast.gateway.control.problem;

import org.jspecify.annotations.NullMarked;
