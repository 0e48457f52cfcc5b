/** Combines the status of this gateway and the reports of the control services into one list of risks. */
@NullMarked
package dev.holdfast.gateway.control.diagnosis;

import org.jspecify.annotations.NullMarked;
