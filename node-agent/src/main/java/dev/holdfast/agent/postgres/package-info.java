/** Operates the node's PostgreSQL server: initializes, clones, starts, stops, promotes, rewinds and queries it. */
@NullMarked
package dev.holdfast.agent.postgres;

import org.jspecify.annotations.NullMarked;
