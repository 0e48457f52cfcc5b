/** Third-party proxies used for comparison. */
@NullMarked
package dev.holdfast.benchmarks.proxy;

import org.jspecify.annotations.NullMarked;
