package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.postgres.Lsn;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of restoring a backup into a scratch instance and checking it.
 *
 * @param backup its label; empty if no backup could be selected
 * @param restoreDuration the time until the restored database was open; empty if it never was
 * @param duration the total time, including the checks
 * @param reachedLsn where recovery ended
 * @param archivedUntil the WAL that was available for recovery had every commit up to this time
 * @param checks what passed
 * @param problems what failed; empty if the verification passed
 * @param skipped what could not be checked, and why
 */
@RecordBuilder
public record VerificationReport(
        Instant startedAt,
        Optional<String> backup,
        Optional<Duration> restoreDuration,
        Duration duration,
        Optional<Lsn> reachedLsn,
        Optional<Instant> archivedUntil,
        List<String> checks,
        List<String> problems,
        List<String> skipped)
        implements VerificationReportBuilder.With {

    public VerificationReport {
        checks = List.copyOf(checks);
        problems = List.copyOf(problems);
        skipped = List.copyOf(requireNonNullElse(skipped, List.of()));
    }
}
