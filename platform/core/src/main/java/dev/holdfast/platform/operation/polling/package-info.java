/** Operation steps that repeat a call to another process until it has a result. */
@NullMarked
package dev.holdfast.platform.operation.polling;

import org.jspecify.annotations.NullMarked;
