/** Tests of the HTTP clients against real local servers. */
@NullMarked
package dev.holdfast.failover.client;

import org.jspecify.annotations.NullMarked;
