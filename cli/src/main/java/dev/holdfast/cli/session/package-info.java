/** The environment and the options that commands share. */
@NullMarked
package dev.holdfast.cli.session;

import org.jspecify.annotations.NullMarked;
