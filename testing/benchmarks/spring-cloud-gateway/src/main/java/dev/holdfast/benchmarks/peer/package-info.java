/** Spring Cloud Gateway set up as its documentation describes, without any Holdfast code. */
@NullMarked
package dev.holdfast.benchmarks.peer;

import org.jspecify.annotations.NullMarked;
