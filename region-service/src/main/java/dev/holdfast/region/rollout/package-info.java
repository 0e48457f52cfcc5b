/** Pure decisions about rolling out a release across regions: which instances run or stop, and how traffic is split. */
@NullMarked
package dev.holdfast.region.rollout;

import org.jspecify.annotations.NullMarked;
