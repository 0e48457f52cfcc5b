/** An in-memory implementation of the cluster-state store, for tests. */
@NullMarked
package dev.holdfast.platform.store.memory;

import org.jspecify.annotations.NullMarked;
