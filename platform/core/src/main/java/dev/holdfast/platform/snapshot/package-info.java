/** The content and the file format of control-plane snapshots. */
@NullMarked
package dev.holdfast.platform.snapshot;

import org.jspecify.annotations.NullMarked;
