/** Starts, stops, observes and connects to the local server. */
@NullMarked
package dev.holdfast.agent.postgres.process;

import org.jspecify.annotations.NullMarked;
