@NullMarked
package dev.holdfast.gateway.control.apiproxy;

import org.jspecify.annotations.NullMarked;
