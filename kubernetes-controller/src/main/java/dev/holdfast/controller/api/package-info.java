/** The connection to Holdfast's REST API, and the result type that all steps share. */
@NullMarked
package dev.holdfast.controller.api;

import org.jspecify.annotations.NullMarked;
