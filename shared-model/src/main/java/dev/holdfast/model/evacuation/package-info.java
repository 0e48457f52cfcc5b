/** Region evacuation and failback. */
@NullMarked
package dev.holdfast.model.evacuation;

import org.jspecify.annotations.NullMarked;
