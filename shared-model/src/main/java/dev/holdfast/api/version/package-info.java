/** The versions of Holdfast's processes, and what depends on them (ADR 59). */
@NullMarked
package dev.holdfast.api.version;

import org.jspecify.annotations.NullMarked;
