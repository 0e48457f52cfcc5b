/** The quickstart's client for the control API. */
@NullMarked
package dev.holdfast.quickstart.control;

import org.jspecify.annotations.NullMarked;
