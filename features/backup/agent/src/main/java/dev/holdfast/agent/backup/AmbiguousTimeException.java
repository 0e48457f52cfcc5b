package dev.holdfast.agent.backup;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.SegmentScan.Commit;
import dev.holdfast.model.recovery.RecoveryPlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A wrong clock has dated commits, so a target time can mean several positions. The backup and its WAL are intact. */
final class AmbiguousTimeException extends PostgresException {

    private static final long serialVersionUID = 1L;

    /**
     * @param reason whole sentences
     * @param choices the commits after which recovery could stop, in WAL order; empty stands for the end of the backup
     */
    AmbiguousTimeException(RecoveryPlan plan, Instant time, String reason, List<Optional<Commit>> choices) {
        super("Cannot tell which commits precede %s. %s Set target.timeline to %d, and target.lsn to %s."
                .formatted(
                        time,
                        reason,
                        plan.timeline().id(),
                        choices.stream().map(choice -> describe(plan, choice)).collect(Collectors.joining(" or "))));
    }

    private static String describe(RecoveryPlan plan, Optional<Commit> choice) {
        return choice.map(commit -> commit.start() + " (the commit dated " + commit.time() + ")")
                .orElse(plan.backup().stopLsn() + " (the end of backup "
                        + plan.backup().label() + ")");
    }
}
