/** Runs the predicates, filters, CORS policies and fixed responses of routes (ADR 56). */
@NullMarked
package dev.holdfast.gateway.http.rules;

import org.jspecify.annotations.NullMarked;
