/** WAL positions, server parameters and other facts about a PostgreSQL server. */
@NullMarked
package dev.holdfast.model.postgres;

import org.jspecify.annotations.NullMarked;
