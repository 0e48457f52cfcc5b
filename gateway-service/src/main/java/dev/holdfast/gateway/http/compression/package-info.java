/** Compresses responses to clients. */
@NullMarked
package dev.holdfast.gateway.http.compression;

import org.jspecify.annotations.NullMarked;
