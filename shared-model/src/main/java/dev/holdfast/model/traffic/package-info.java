/** Routes, load balancing, limits and the other settings that gateways apply to traffic. */
@NullMarked
package dev.holdfast.model.traffic;

import org.jspecify.annotations.NullMarked;
