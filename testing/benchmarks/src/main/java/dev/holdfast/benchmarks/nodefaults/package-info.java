/** Random faults of HTTP nodes, behind Holdfast and HAProxy at the same time. */
@NullMarked
package dev.holdfast.benchmarks.nodefaults;

import org.jspecify.annotations.NullMarked;
