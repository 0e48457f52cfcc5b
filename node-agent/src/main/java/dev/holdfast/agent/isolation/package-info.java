/** Decides from recent contacts whether a primary may keep its role. */
@NullMarked
package dev.holdfast.agent.isolation;

import org.jspecify.annotations.NullMarked;
