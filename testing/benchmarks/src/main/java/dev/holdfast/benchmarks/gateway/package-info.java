/** Measures the per-request cost of proxies. */
@NullMarked
package dev.holdfast.benchmarks.gateway;

import org.jspecify.annotations.NullMarked;
