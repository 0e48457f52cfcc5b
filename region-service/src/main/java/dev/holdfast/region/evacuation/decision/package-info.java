/** Pure decisions about region failure, evacuation and failback. */
@NullMarked
package dev.holdfast.region.evacuation.decision;

import org.jspecify.annotations.NullMarked;
