@NullMarked
package dev.holdfast.gateway.forwarding.cache;

import org.jspecify.annotations.NullMarked;
