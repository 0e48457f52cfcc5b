/** The journal API: lists events in pages and streams them live. */
@NullMarked
package dev.holdfast.region.journal;

import org.jspecify.annotations.NullMarked;
