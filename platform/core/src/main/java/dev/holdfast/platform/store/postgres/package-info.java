/** The cluster-state store on PostgreSQL. */
@NullMarked
package dev.holdfast.platform.store.postgres;

import org.jspecify.annotations.NullMarked;
