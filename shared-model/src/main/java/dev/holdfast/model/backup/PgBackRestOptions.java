package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.util.Optional;

/**
 * The pgBackRest options that a declaration may set. Others could drop WAL or delete backups without Holdfast's checks.
 * See https://pgbackrest.org/configuration.html.
 *
 * @param stanza name under which the repositories store the cluster. Defaults to the cluster's ID.
 * @param archiveAsync whether waiting WAL segments are uploaded in parallel. WAL is never dropped. Defaults to
 *     {@code false}.
 * @param compressType compression of new backups and WAL. Defaults to {@code ZST}.
 * @param compressLevel compression level. Defaults to {@code 1}.
 */
public record PgBackRestOptions(
        Optional<
                        @Pattern(
                                regexp = "[A-Za-z0-9][A-Za-z0-9_.-]{0,62}",
                                message =
                                        "must be up to 63 letters, digits, hyphens, underscores and dots, such as \"main\"")
                        String>
                stanza,
        Boolean archiveAsync,
        CompressType compressType,
        @Min(1) @Max(9) Integer compressLevel) {

    public static final PgBackRestOptions DEFAULT = new PgBackRestOptions(Optional.empty(), false, CompressType.ZST, 1);

    /** The compression of new backups and WAL. Files of any type can be read. */
    public enum CompressType {
        NONE,
        BZ2,
        GZ,
        LZ4,
        ZST
    }

    public PgBackRestOptions {
        archiveAsync = requireNonNullElse(archiveAsync, false);
        compressType = requireNonNullElse(compressType, CompressType.ZST);
        compressLevel = requireNonNullElse(compressLevel, 1);
    }

    /** Returns a copy whose stanza is the cluster's ID. */
    public PgBackRestOptions withoutStanza() {
        return new PgBackRestOptions(Optional.empty(), archiveAsync, compressType, compressLevel);
    }
}
