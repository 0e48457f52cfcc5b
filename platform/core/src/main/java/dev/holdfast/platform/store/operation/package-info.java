/** The stored form of operations. */
@NullMarked
package dev.holdfast.platform.store.operation;

import org.jspecify.annotations.NullMarked;
