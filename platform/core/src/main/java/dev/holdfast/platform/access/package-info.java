/** Limits callers to the clusters of their grants, and records denials (ADR 71). */
@NullMarked
package dev.holdfast.platform.access;

import org.jspecify.annotations.NullMarked;
