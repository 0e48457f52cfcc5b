/** The extension point for optional per-cluster processing of requests before they are forwarded to nodes. */
@NullMarked
package dev.holdfast.gateway.http.stage;

import org.jspecify.annotations.NullMarked;
