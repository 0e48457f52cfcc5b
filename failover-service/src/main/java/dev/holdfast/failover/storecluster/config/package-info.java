/** Settings and beans of the store cluster. */
@NullMarked
package dev.holdfast.failover.storecluster.config;

import org.jspecify.annotations.NullMarked;
