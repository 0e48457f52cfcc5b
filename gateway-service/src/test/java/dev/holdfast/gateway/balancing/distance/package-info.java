@NullMarked
package dev.holdfast.gateway.balancing.distance;

import org.jspecify.annotations.NullMarked;
