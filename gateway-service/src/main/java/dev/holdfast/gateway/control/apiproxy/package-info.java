/**
 * The API proxy: a single address for the control API that forwards each request to a replica of the responsible
 * service.
 */
@NullMarked
package dev.holdfast.gateway.control.apiproxy;

import org.jspecify.annotations.NullMarked;
