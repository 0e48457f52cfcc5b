/** Exit codes, and the exception that ends a command with one. */
@NullMarked
package dev.holdfast.cli.exit;

import org.jspecify.annotations.NullMarked;
