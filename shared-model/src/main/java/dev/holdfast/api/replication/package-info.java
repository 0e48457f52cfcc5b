/** The API of primaries and their replication state. */
@NullMarked
package dev.holdfast.api.replication;

import org.jspecify.annotations.NullMarked;
