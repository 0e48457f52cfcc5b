/** The routing feed, through which gateways follow the cluster state without access to the store. */
@NullMarked
package dev.holdfast.platform.feed;

import org.jspecify.annotations.NullMarked;
