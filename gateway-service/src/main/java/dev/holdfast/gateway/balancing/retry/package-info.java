/** Retry rules, retry budgets and the hedge delay. */
@NullMarked
package dev.holdfast.gateway.balancing.retry;

import org.jspecify.annotations.NullMarked;
