/** Settings, executables and errors that all parts of the PostgreSQL integration share. */
@NullMarked
package dev.holdfast.agent.postgres;

import org.jspecify.annotations.NullMarked;
