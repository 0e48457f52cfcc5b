/** The rules for what a team may declare. */
@NullMarked
package dev.holdfast.region.team;

import org.jspecify.annotations.NullMarked;
