/** Backup settings, the contents of a repository, and the rules for recovery and retention. */
@NullMarked
package dev.holdfast.model.backup;

import org.jspecify.annotations.NullMarked;
