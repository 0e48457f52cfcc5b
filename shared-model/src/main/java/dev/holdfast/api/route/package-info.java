/** The allowlist of route predicates and filters, and their validation, which the API and the gateways share. */
@NullMarked
package dev.holdfast.api.route;

import org.jspecify.annotations.NullMarked;
