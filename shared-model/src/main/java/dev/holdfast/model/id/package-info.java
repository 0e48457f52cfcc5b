/** Identifiers of resources, and the revision of the state store. */
@NullMarked
package dev.holdfast.model.id;

import org.jspecify.annotations.NullMarked;
