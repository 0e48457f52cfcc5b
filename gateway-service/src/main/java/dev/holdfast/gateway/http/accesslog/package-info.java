/** Writes one line of JSON for each request on the data port. */
@NullMarked
package dev.holdfast.gateway.http.accesslog;

import org.jspecify.annotations.NullMarked;
