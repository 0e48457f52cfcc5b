/** Acknowledges and silences alerts. */
@NullMarked
package dev.holdfast.cli.alert;

import org.jspecify.annotations.NullMarked;
