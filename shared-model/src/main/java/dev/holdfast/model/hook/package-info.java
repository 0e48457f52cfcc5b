/** Declarations of the hooks that Holdfast calls. */
@NullMarked
package dev.holdfast.model.hook;

import org.jspecify.annotations.NullMarked;
