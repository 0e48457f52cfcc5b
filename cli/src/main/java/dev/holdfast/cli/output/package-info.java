/** Tables, descriptions, JSON and YAML. */
@NullMarked
package dev.holdfast.cli.output;

import org.jspecify.annotations.NullMarked;
