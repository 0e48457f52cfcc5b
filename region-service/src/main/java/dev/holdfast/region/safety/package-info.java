/** Pure decisions about which routing control changes are safe. */
@NullMarked
package dev.holdfast.region.safety;

import org.jspecify.annotations.NullMarked;
