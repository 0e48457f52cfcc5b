/** Executes commands on the local server by combining the other PostgreSQL packages. */
@NullMarked
package dev.holdfast.agent.postgres.engine;

import org.jspecify.annotations.NullMarked;
