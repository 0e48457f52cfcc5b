/** HTTP clients for calls between services. Every call has a timeout. */
@NullMarked
package dev.holdfast.client;

import org.jspecify.annotations.NullMarked;
