/** Settings that several parts of the gateway share. */
@NullMarked
package dev.holdfast.gateway.settings;

import org.jspecify.annotations.NullMarked;
