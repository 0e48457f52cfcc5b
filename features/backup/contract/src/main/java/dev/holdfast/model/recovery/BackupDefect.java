package dev.holdfast.model.recovery;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.holdfast.model.postgres.Lsn;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a backup does not count for retention.
 *
 * @param kind type of the defect. Every type but {@code FAILED_VERIFICATION} makes the backup corrupt.
 * @param detail description of the defect
 */
public record BackupDefect(Kind kind, String detail) {

    private static final Pattern POSITION =
            Pattern.compile("A verification failed by LSN ([0-9A-F]{1,8}/[0-9A-F]{1,8}): ");

    /** Returns the detail for a failed verification, from which {@link #position} reads the LSN. */
    public static String describeVerification(Optional<Lsn> position, String reason) {
        return "A verification failed" + position.map(lsn -> " by LSN " + lsn).orElse("") + ": " + reason;
    }

    /** Returns how far the verification that found the defect replayed WAL; empty if the defect does not depend on that. */
    public Optional<Lsn> position() {
        Matcher position = POSITION.matcher(detail);
        return position.lookingAt() ? Optional.of(Lsn.parse(position.group(1))) : Optional.empty();
    }

    /** Every kind but {@link #FAILED_VERIFICATION} makes the backup {@linkplain BackupIntegrity#CORRUPT corrupt}. */
    public enum Kind {
        /** Pages of the database had wrong checksums when they were copied. */
        INVALID_PAGES,
        /** Files of the backup or of one that it depends on are missing or damaged. */
        DAMAGED_FILES,
        /** The description of the backup, or of one that it depends on, cannot be read. Its files may be intact. */
        UNREADABLE_METADATA,
        /** Its last verification failed for a reason that may lie elsewhere, such as in the WAL or in an index. */
        @JsonEnumDefaultValue
        FAILED_VERIFICATION
    }
}
