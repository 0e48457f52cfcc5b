/** The server's certificate, and the roles of Holdfast's own connections. */
@NullMarked
package dev.holdfast.agent.postgres.access;

import org.jspecify.annotations.NullMarked;
