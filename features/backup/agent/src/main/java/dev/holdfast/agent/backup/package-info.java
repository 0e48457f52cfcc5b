/** Archives WAL, and runs backups, verifications and restores as jobs beside the node's role commands. */
@NullMarked
package dev.holdfast.agent.backup;

import org.jspecify.annotations.NullMarked;
