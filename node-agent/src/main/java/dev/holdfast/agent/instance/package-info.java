/** Runs application instances on this host as plain processes: starts, monitors, restarts and terminates them. */
@NullMarked
package dev.holdfast.agent.instance;

import org.jspecify.annotations.NullMarked;
