/** Commands to the agents of PostgreSQL nodes, and the agents' responses and reports. */
@NullMarked
package dev.holdfast.api.agent;

import org.jspecify.annotations.NullMarked;
