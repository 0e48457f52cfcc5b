/** The topology and health of all clusters at one revision. */
@NullMarked
package dev.holdfast.model.state;

import org.jspecify.annotations.NullMarked;
