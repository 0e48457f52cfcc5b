/** Pure decisions about rollouts, instance placement and autoscaling. */
@NullMarked
package dev.holdfast.region.deployment.decision;

import org.jspecify.annotations.NullMarked;
