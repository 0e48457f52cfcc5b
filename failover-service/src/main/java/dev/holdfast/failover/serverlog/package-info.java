/** Serves the server logs of PostgreSQL nodes. */
@NullMarked
package dev.holdfast.failover.serverlog;

import org.jspecify.annotations.NullMarked;
