/** Replaces the pods of StatefulSets whose template has changed, when their quorum allows it. */
@NullMarked
package dev.holdfast.controller.rollout;

import org.jspecify.annotations.NullMarked;
