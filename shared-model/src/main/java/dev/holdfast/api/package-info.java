/** The wire format of the control API: requests, views, and one HTTP interface for each resource. */
@NullMarked
package dev.holdfast.api;

import org.jspecify.annotations.NullMarked;
