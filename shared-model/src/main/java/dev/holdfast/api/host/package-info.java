/** The protocol between region-service and the host agents. */
@NullMarked
package dev.holdfast.api.host;

import org.jspecify.annotations.NullMarked;
