/** The declaration of backups, which is part of the declaration of a cluster. */
@NullMarked
package dev.holdfast.model.backup;

import org.jspecify.annotations.NullMarked;
