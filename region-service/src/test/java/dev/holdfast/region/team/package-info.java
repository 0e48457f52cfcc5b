/** Tests of {@code team}. */
@NullMarked
package dev.holdfast.region.team;

import org.jspecify.annotations.NullMarked;
