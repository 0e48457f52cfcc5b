package dev.holdfast.model.backup;

/**
 * Why a backup does not count for retention.
 *
 * @param detail one or more sentences for the operator
 */
public record BackupDefect(Kind kind, String detail) {

    /** Every kind but {@link #FAILED_VERIFICATION} makes the backup {@linkplain BackupIntegrity#CORRUPT corrupt}. */
    public enum Kind {
        /** Pages of the database had wrong checksums when they were copied. */
        INVALID_PAGES,
        /** Files of the backup or of one that it depends on are missing or damaged. */
        DAMAGED_FILES,
        /** The backup's description is lost, so its LSNs and its snapshot name are unknown. */
        UNREADABLE_METADATA,
        /** Its last verification failed for a reason that may lie elsewhere, such as in the WAL or in an index. */
        FAILED_VERIFICATION
    }
}
