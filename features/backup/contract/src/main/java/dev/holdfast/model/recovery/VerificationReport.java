package dev.holdfast.model.recovery;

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
 * @param startedAt start time
 * @param backup label of the restored backup. Absent if none could be selected.
 * @param restoreDuration time until the restored database was open. Absent if it never was.
 * @param duration total time, including the checks
 * @param reachedLsn LSN at which recovery ended. Absent if it failed.
 * @param archivedUntil time up to which the available WAL had every commit
 * @param checks checks that passed
 * @param problems checks that failed. Empty if the verification passed.
 * @param skipped what could not be checked, and why. It does not fail the verification.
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
