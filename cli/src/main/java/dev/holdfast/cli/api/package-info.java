/** Finds the API and calls it. */
@NullMarked
package dev.holdfast.cli.api;

import org.jspecify.annotations.NullMarked;
