/** Settings and wiring of endpoint publication. */
@NullMarked
package dev.holdfast.failover.publication.config;

import org.jspecify.annotations.NullMarked;
