/** Unpacks, initializes and runs the embedded PostgreSQL server. */
@NullMarked
package dev.holdfast.quickstart.postgres;

import org.jspecify.annotations.NullMarked;
