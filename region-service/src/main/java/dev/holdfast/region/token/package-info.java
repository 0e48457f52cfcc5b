/** Creates, lists and revokes stored tokens. */
@NullMarked
package dev.holdfast.region.token;

import org.jspecify.annotations.NullMarked;
