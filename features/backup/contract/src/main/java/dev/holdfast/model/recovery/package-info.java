/** The contents of a backup repository, and the rules for recovery and retention. */
@NullMarked
package dev.holdfast.model.recovery;

import org.jspecify.annotations.NullMarked;
