/** Runs Holdfast on one machine for evaluation. */
@NullMarked
package dev.holdfast.quickstart;

import org.jspecify.annotations.NullMarked;
