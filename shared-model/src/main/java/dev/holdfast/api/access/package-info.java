/** Authorization: bearer tokens, their scopes, and the scope that each request requires. */
@NullMarked
package dev.holdfast.api.access;

import org.jspecify.annotations.NullMarked;
