/** Atomic and durable file operations. */
@NullMarked
package dev.holdfast.agent.disk;

import org.jspecify.annotations.NullMarked;
