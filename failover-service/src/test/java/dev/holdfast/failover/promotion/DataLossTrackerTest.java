package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.reconfiguration.DataLossTracker;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PrimaryRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Covers quorum durability. See {@link AsyncDecisionsTest} for data loss in async durability. */
class DataLossTrackerTest {

    private static List<FailoverEvent> rejoinFormerPrimary(FailoverScenario failoverScenario) {
        failoverScenario.reportFollowing(A, B, 2, 130);
        return failoverScenario.decide().events().stream()
                .filter(event -> event.type() == EventType.FORMER_PRIMARY_REJOINED
                        || event.type() == EventType.DATA_LOSS_MEASURED)
                .toList();
    }

    @Test
    void reportsRejoinOnceWithMethodAndRetainedDirectory() {
        FailoverScenario failoverScenario = FailoverScenario.verifying();
        failoverScenario.exposure = new DataLossExposure(
                Optional.empty(),
                Optional.empty(),
                List.of(new DivergedWal(
                        2,
                        Optional.of(new DivergedWal.Extent(new Lsn(50), new Lsn(120), 3)),
                        Optional.of("/kept"),
                        Optional.of("cloned from b, because it could not be rewound"))));

        assertThat(rejoinFormerPrimary(failoverScenario)).singleElement().satisfies(event -> {
            assertThat(event.type()).isEqualTo(EventType.FORMER_PRIMARY_REJOINED);
            assertThat(event.evidence())
                    .containsEntry("formerPrimary", "a")
                    .containsEntry("replacedInEpoch", "2")
                    .containsEntry("rejoinMethod", "cloned from b, because it could not be rewound")
                    .containsEntry("bytes", "70")
                    .containsEntry("transactions", "3")
                    .containsEntry("retainedDirectory", "/kept");
            assertThat(event.message())
                    .contains("because it could not be rewound", "no acknowledged write was lost", "/kept");
        });
        assertThat(rejoinFormerPrimary(failoverScenario)).isEmpty();
        assertThat(failoverScenario.record.pendingDataLossChecks()).isEmpty();
    }

    @Test
    void reportsNoDivergedWalIfFormerPrimaryResumesStreaming() {
        assertThat(rejoinFormerPrimary(FailoverScenario.verifying()))
                .singleElement()
                .satisfies(event -> assertThat(event.evidence())
                        .containsEntry("rejoinMethod", "resumed streaming")
                        .containsEntry("bytes", "0")
                        .doesNotContainKey("retainedDirectory"));
    }

    @Test
    void losslessFailoverKeepsPendingDataLossCheck() {
        PrimaryRecord lossy = DataLossTracker.withPendingCheck(new FailoverScenario().record, A, false);
        PendingDataLossCheck loss = new PendingDataLossCheck(A, 1, false);
        PendingDataLossCheck none = new PendingDataLossCheck(A, 1, true);

        assertThat(DataLossTracker.withPendingCheck(lossy, A, true).pendingDataLossChecks())
                .containsExactly(loss, none);
        assertThat(DataLossTracker.withPendingCheck(DataLossTracker.withPendingCheck(lossy, A, true), A, false)
                        .pendingDataLossChecks())
                .containsExactly(loss);
    }
}
