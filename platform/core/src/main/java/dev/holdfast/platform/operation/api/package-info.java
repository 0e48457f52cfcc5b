/** The REST API that lists, confirms and cancels operations of every type. */
@NullMarked
package dev.holdfast.platform.operation.api;

import org.jspecify.annotations.NullMarked;
