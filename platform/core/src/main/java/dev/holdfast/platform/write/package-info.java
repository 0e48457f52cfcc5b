/** The write pipeline of the REST API: idempotency keys, dry runs and store errors. */
@NullMarked
package dev.holdfast.platform.write;

import org.jspecify.annotations.NullMarked;
