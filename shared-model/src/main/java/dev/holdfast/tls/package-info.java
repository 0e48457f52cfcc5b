/** TLS between Holdfast's own processes. */
@NullMarked
package dev.holdfast.tls;

import org.jspecify.annotations.NullMarked;
