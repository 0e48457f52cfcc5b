/** The error responses of all services: RFC 9457 problem details with stable codes. */
@NullMarked
package dev.holdfast.api.problem;

import org.jspecify.annotations.NullMarked;
