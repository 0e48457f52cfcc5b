/** Retry rules, retry budgets and the hedge delay. */
@NullMarked
package dev.holdfast.gateway.retry;

import org.jspecify.annotations.NullMarked;
