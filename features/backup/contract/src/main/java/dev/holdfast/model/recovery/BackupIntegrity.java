package dev.holdfast.model.recovery;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** What is known about the content of a backup. */
public enum BackupIntegrity {
    /** Every page had a valid checksum when it was copied, and the repository has all of the backup's files. */
    CLEAN,
    /** The backup has invalid pages, or files that it needs are missing or damaged. */
    @JsonEnumDefaultValue // With either other constant, retention would delete good backups in favor of this one.
    CORRUPT,
    /** No damage is known, but the pages were not checked, for example because data checksums are disabled. */
    NOT_CHECKED
}
