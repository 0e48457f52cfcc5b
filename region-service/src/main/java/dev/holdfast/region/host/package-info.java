/** HTTP clients for host agents. */
@NullMarked
package dev.holdfast.region.host;

import org.jspecify.annotations.NullMarked;
