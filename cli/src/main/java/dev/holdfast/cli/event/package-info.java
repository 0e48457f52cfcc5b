/** Shows and follows the journal. */
@NullMarked
package dev.holdfast.cli.event;

import org.jspecify.annotations.NullMarked;
