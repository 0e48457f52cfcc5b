/** Supervises the server, and detects pauses of the agent. */
@NullMarked
package dev.holdfast.agent.supervision;

import org.jspecify.annotations.NullMarked;
