/** The operation engine, which runs finite work as a graph of steps. */
@NullMarked
package dev.holdfast.platform.operation;

import org.jspecify.annotations.NullMarked;
