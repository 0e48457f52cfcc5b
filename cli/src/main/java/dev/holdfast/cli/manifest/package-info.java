/** Manifest files, and the commands that apply and compare them. */
@NullMarked
package dev.holdfast.cli.manifest;

import org.jspecify.annotations.NullMarked;
