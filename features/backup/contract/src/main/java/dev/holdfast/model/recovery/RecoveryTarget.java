package dev.holdfast.model.recovery;

import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.postgres.Lsn;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The point to which a database is restored. At most one of {@code time}, {@code lsn}, {@code restorePoint} and
 * {@code snapshot} is set; without any, all archived WAL is replayed.
 *
 * @param time restores the transactions that committed up to and including this time. Set at most one of {@code time},
 *     {@code lsn}, {@code restorePoint} and {@code snapshot}; without any, all archived WAL is replayed.
 * @param lsn replays WAL up to and including the record at this LSN
 * @param restorePoint name that was passed to {@code pg_create_restore_point}
 * @param snapshot restores the state at the end of this snapshot
 * @param backup label of the backup to start from. Defaults to the best one for the target.
 * @param timeline timeline to follow. Defaults to the one that the cluster was on at {@code time}, or else that of its
 *     primary. Required if that is ambiguous.
 * @param repository repository to read. A restore defaults to the readable one whose WAL extends furthest, and a
 *     verification to {@code FIRST}.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record RecoveryTarget(
        Optional<Instant> time,
        Optional<Lsn> lsn,
        Optional<
                        @Size(min = 1, max = 63)
                        @Pattern(regexp = "\\P{Cc}*", message = "must not contain control characters") String>
                restorePoint,
        Optional<@Pattern(regexp = DnsLabel.PATTERN, message = "must be the name of a snapshot") String> snapshot,
        Optional<@Pattern(regexp = "[0-9A-Z_-]{1,63}", message = "must be the label of a backup") String> backup,
        Optional<@Min(1) Integer> timeline,
        Optional<RepositoryName> repository)
        implements RecoveryTargetBuilder.With {

    public static final RecoveryTarget LATEST = RecoveryTargetBuilder.builder().build();

    /** Returns why the fields contradict each other, or empty if they do not. */
    public Optional<String> conflict() {
        long points = Stream.of(time, lsn, restorePoint, snapshot)
                .filter(Optional::isPresent)
                .count();
        if (points > 1) {
            return Optional.of("must set at most one of time, lsn, restorePoint and snapshot");
        }
        return snapshot.isPresent() && (backup.isPresent() || timeline.isPresent())
                ? Optional.of("must not set backup or timeline together with snapshot")
                : Optional.empty();
    }

    /** Returns whether all archived WAL is replayed. */
    public boolean replaysAllWal() {
        return Stream.of(time, lsn, restorePoint, snapshot).allMatch(Optional::isEmpty);
    }

    /** Returns a phrase such as {@code "LSN 0/5000060"}. */
    public String describe() {
        return time.map(Instant::toString)
                .or(() -> lsn.map(position -> "LSN " + position))
                .or(() -> restorePoint.map(name -> "restore point " + name))
                .or(() -> snapshot.map(name -> "snapshot " + name))
                .orElse("the end of the archive");
    }
}
