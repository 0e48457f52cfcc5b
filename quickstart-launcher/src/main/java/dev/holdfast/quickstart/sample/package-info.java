/** Declares the sample cluster through the public API, and restarts its nodes when Holdfast calls the restart hook. */
@NullMarked
package dev.holdfast.quickstart.sample;

import org.jspecify.annotations.NullMarked;
