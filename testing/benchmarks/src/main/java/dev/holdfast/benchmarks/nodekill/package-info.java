/** Measures the client impact of a node failure with Holdfast and with other proxies. */
@NullMarked
package dev.holdfast.benchmarks.nodekill;

import org.jspecify.annotations.NullMarked;
