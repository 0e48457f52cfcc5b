/** Outlier detection: ejects nodes based on the failures that this gateway observes. */
@NullMarked
package dev.holdfast.gateway.ejection;

import org.jspecify.annotations.NullMarked;
