/** The commands for stored tokens. */
@NullMarked
package dev.holdfast.cli.token;

import org.jspecify.annotations.NullMarked;
