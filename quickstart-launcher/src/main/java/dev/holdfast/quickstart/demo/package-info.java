/** The command {@code ./quickstart demo}, which injects faults and reports what its own clients saw. */
@NullMarked
package dev.holdfast.quickstart.demo;

import org.jspecify.annotations.NullMarked;
