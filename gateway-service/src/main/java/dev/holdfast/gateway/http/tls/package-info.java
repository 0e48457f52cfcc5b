/** TLS on the data port. */
@NullMarked
package dev.holdfast.gateway.http.tls;

import org.jspecify.annotations.NullMarked;
