/** Fault-injection tests that run the whole suite as real processes. */
@NullMarked
package dev.holdfast.endtoend;

import org.jspecify.annotations.NullMarked;
