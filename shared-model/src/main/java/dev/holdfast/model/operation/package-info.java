/** Long-running operations. */
@NullMarked
package dev.holdfast.model.operation;

import org.jspecify.annotations.NullMarked;
