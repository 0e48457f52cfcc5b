/** Starts, monitors, restarts and stops the quickstart's processes, and cleans up orphans. */
@NullMarked
package dev.holdfast.quickstart.process;

import org.jspecify.annotations.NullMarked;
