@NullMarked
package dev.holdfast.benchmarks.nodekill;

import org.jspecify.annotations.NullMarked;
