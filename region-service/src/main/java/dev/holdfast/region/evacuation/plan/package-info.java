/** Pure decisions about region failure, evacuation and failback. */
@NullMarked
package dev.holdfast.region.evacuation.plan;

import org.jspecify.annotations.NullMarked;
