/** Writes one line of JSON for each request on the data port. */
@NullMarked
package dev.holdfast.gateway.accesslog;

import org.jspecify.annotations.NullMarked;
