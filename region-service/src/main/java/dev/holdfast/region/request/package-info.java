/** Shared handling of API writes: preconditions, idempotency keys, dry runs and document processing. */
@NullMarked
package dev.holdfast.region.request;

import org.jspecify.annotations.NullMarked;
