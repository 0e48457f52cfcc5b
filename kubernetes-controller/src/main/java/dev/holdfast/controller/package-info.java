/** The controller of the Helm chart. See docs/adr/0078-helm-delivers-the-declaration.md. */
@NullMarked
package dev.holdfast.controller;

import org.jspecify.annotations.NullMarked;
