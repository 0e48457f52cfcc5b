/** Compresses responses to clients. */
@NullMarked
package dev.holdfast.gateway.compression;

import org.jspecify.annotations.NullMarked;
