@NullMarked
package dev.holdfast.region.evacuation.decision;

import org.jspecify.annotations.NullMarked;
