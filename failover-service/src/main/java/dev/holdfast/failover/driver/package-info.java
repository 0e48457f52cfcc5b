/** The interface through which the failover engine controls nodes of any kind. */
@NullMarked
package dev.holdfast.failover.driver;

import org.jspecify.annotations.NullMarked;
