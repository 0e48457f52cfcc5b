/** Pure decisions about how many instances a load requires. */
@NullMarked
package dev.holdfast.region.scaling;

import org.jspecify.annotations.NullMarked;
