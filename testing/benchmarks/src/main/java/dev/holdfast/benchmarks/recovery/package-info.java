/** Seeded random histories of backups, restores and faults, checked against an independent ledger. */
@NullMarked
package dev.holdfast.benchmarks.recovery;

import org.jspecify.annotations.NullMarked;
