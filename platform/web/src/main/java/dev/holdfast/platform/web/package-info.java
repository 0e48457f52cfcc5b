/**
 * The web infrastructure of the Spring MVC services: authorization, problem responses, idempotency, request limits and
 * OpenAPI.
 */
@NullMarked
package dev.holdfast.platform.web;

import org.jspecify.annotations.NullMarked;
