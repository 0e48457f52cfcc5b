/** The kinds of resources, and the commands that show and delete them. */
@NullMarked
package dev.holdfast.cli.resource;

import org.jspecify.annotations.NullMarked;
