package dev.holdfast.model.recovery;

import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * A period to which a cluster can be restored, because a backup and all WAL after it are in the repository.
 *
 * @param timeline timeline ID
 * @param from earliest target time: the end of the backup, or the restore that started this history if that is later
 * @param until latest target time, which is that of the last archived commit, unless a tablespace ends the window
 * @param fromLsn earliest target LSN
 * @param untilLsn end of the archived WAL
 * @param missingSegment WAL segment whose absence ends the window. Absent if it extends to the end of the archive.
 */
public record RecoveryWindow(
        int timeline, Instant from, Instant until, Lsn fromLsn, Lsn untilLsn, Optional<String> missingSegment) {

    /** Returns the part of the window after its true start, which a clock that was behind can have dated too early. */
    public Optional<RecoveryWindow> correctedFor(List<ClockSkewPeriod> skews) {
        Instant start = skews.stream()
                .flatMap(skew -> skew.trueTimeOf(from).stream())
                .reduce(from, BinaryOperator.maxBy(Comparator.naturalOrder()));
        return start.isAfter(until)
                ? Optional.empty()
                : Optional.of(new RecoveryWindow(timeline, start, until, fromLsn, untilLsn, missingSegment));
    }

    /** Returns the part of the window that is not in the future, where a clock that is ahead would extend it. */
    public Optional<RecoveryWindow> endingBy(Instant now) {
        if (!until.isAfter(now.plus(ClockSkew.TOLERANCE))) {
            return Optional.of(this);
        }
        return from.isAfter(now)
                ? Optional.empty()
                : Optional.of(new RecoveryWindow(timeline, from, now, fromLsn, untilLsn, missingSegment));
    }
}
