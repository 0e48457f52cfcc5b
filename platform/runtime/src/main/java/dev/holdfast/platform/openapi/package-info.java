/** The OpenAPI configuration that all services share. */
@NullMarked
package dev.holdfast.platform.openapi;

import org.jspecify.annotations.NullMarked;
