/** The sample nodes: small HTTP servers that identify themselves in each response and support fault injection. */
@NullMarked
package dev.holdfast.quickstart.node;

import org.jspecify.annotations.NullMarked;
