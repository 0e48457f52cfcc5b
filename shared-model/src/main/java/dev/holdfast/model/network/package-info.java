/** Network addresses and ranges. */
@NullMarked
package dev.holdfast.model.network;

import org.jspecify.annotations.NullMarked;
