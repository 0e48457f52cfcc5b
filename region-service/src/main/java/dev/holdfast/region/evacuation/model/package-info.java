/** Region evacuation and failback. */
@NullMarked
package dev.holdfast.region.evacuation.model;

import org.jspecify.annotations.NullMarked;
