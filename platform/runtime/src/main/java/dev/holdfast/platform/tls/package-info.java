/** TLS between Holdfast's own processes. */
@NullMarked
package dev.holdfast.platform.tls;

import org.jspecify.annotations.NullMarked;
