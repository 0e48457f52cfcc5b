/** Manages the server's configuration files and detects changes to them. */
@NullMarked
package dev.holdfast.agent.postgres.config;

import org.jspecify.annotations.NullMarked;
