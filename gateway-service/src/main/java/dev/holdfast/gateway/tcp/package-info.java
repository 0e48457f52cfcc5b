/** TCP listeners for PostgreSQL clusters, which relay client connections to nodes without modification. */
@NullMarked
package dev.holdfast.gateway.tcp;

import org.jspecify.annotations.NullMarked;
