/** Commands that start work, such as a switchover, and follow its progress. */
@NullMarked
package dev.holdfast.cli.action;

import org.jspecify.annotations.NullMarked;
