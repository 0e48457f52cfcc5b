/** Finds, keeps and validates the secrets of any document. */
@NullMarked
package dev.holdfast.api.secret;

import org.jspecify.annotations.NullMarked;
