/** The REST API of the store cluster. */
@NullMarked
package dev.holdfast.failover.storecluster.api;

import org.jspecify.annotations.NullMarked;
