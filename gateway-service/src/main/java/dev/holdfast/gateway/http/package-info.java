/** HTTP rules that do not depend on the transport: request targets, headers, bodies and error responses. */
@NullMarked
package dev.holdfast.gateway.http;

import org.jspecify.annotations.NullMarked;
