/** Generates reference documentation from the sources of all modules. */
@NullMarked
package dev.holdfast.testing.reference;

import org.jspecify.annotations.NullMarked;
