/** The built-in alert rules and the measurements to which they apply. */
@NullMarked
package dev.holdfast.model.alert;

import org.jspecify.annotations.NullMarked;
