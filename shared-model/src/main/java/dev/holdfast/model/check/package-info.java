/** Health check declarations. */
@NullMarked
package dev.holdfast.model.check;

import org.jspecify.annotations.NullMarked;
