/** The API that explains a node's health and accepts requests to check it again. */
@NullMarked
package dev.holdfast.health.evidence;

import org.jspecify.annotations.NullMarked;
