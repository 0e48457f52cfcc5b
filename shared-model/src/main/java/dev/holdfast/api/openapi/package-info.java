/** The OpenAPI configuration that all services share. */
@NullMarked
package dev.holdfast.api.openapi;

import org.jspecify.annotations.NullMarked;
