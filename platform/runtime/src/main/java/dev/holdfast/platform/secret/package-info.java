/** Reads the files to which secrets refer. */
@NullMarked
package dev.holdfast.platform.secret;

import org.jspecify.annotations.NullMarked;
