/** The agent's estimate of the store's time, and the skew of the host's clock against it. */
@NullMarked
package dev.holdfast.agent.clock;

import org.jspecify.annotations.NullMarked;
