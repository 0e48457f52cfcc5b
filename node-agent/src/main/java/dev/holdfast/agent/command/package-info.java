/** Executes fenced commands one at a time and idempotently, and persists each before it is executed. */
@NullMarked
package dev.holdfast.agent.command;

import org.jspecify.annotations.NullMarked;
