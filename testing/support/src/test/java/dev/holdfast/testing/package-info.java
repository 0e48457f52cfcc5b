/** Test utilities that several modules share. */
@NullMarked
package dev.holdfast.testing;

import org.jspecify.annotations.NullMarked;
