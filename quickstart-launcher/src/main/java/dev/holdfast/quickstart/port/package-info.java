/** Assigns the quickstart's ports, and finds the process that uses a busy one. */
@NullMarked
package dev.holdfast.quickstart.port;

import org.jspecify.annotations.NullMarked;
