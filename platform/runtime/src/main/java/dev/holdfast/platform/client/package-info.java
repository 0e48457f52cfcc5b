/** HTTP clients for calls between services. Every call has a timeout. */
@NullMarked
package dev.holdfast.platform.client;

import org.jspecify.annotations.NullMarked;
