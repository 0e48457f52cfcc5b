/** Clones, rewinds and replaces the data directory. */
@NullMarked
package dev.holdfast.agent.postgres.clone;

import org.jspecify.annotations.NullMarked;
