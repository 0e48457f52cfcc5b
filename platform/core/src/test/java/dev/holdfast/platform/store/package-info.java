/** Contract tests that run against every implementation of the cluster-state store. */
@NullMarked
package dev.holdfast.platform.store;

import org.jspecify.annotations.NullMarked;
