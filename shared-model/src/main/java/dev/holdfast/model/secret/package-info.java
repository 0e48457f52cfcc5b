/** The type of credentials in declarations. */
@NullMarked
package dev.holdfast.model.secret;

import org.jspecify.annotations.NullMarked;
