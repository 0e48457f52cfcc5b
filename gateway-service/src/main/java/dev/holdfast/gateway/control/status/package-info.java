/** Status endpoints. They are served from memory, so they work while the store and all other services are down. */
@NullMarked
package dev.holdfast.gateway.control.status;

import org.jspecify.annotations.NullMarked;
