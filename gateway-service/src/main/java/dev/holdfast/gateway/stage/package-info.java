/** The extension point for optional per-cluster processing of requests before they are forwarded to nodes. */
@NullMarked
package dev.holdfast.gateway.stage;

import org.jspecify.annotations.NullMarked;
