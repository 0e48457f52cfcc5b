/** Region evacuation and failback. */
@NullMarked
package dev.holdfast.region.model.evacuation;

import org.jspecify.annotations.NullMarked;
