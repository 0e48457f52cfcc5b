/** Architecture rules that the compiler cannot check. */
@NullMarked
package dev.holdfast.architecture;

import org.jspecify.annotations.NullMarked;
