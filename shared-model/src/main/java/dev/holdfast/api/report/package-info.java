/** The reports of failovers, which are derived from the journal. */
@NullMarked
package dev.holdfast.api.report;

import org.jspecify.annotations.NullMarked;
