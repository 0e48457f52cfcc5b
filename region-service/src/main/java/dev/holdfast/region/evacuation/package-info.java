/** Takes regions out of service, after a failure or on request, and fails traffic back to them. */
@NullMarked
package dev.holdfast.region.evacuation;

import org.jspecify.annotations.NullMarked;
