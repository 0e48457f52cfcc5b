/** Outlier detection: ejects nodes based on the failures that this gateway observes. */
@NullMarked
package dev.holdfast.gateway.balancing.ejection;

import org.jspecify.annotations.NullMarked;
