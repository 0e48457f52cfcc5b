package dev.holdfast.failover.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;

import dev.holdfast.api.agent.ClockApi;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.failover.clock.ClockHistory;
import dev.holdfast.failover.clock.ClockReconciler;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StateView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.ResultActions;
import org.springframework.web.client.ResourceAccessException;

/** Tests how a measured clock skew reaches the metrics, the backup status and restores. */
class ClockSkewApiTest extends RecoveryApiTestBase {

    private static final Duration HOUR = Duration.ofHours(1);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    /** What every agent measures; empty while they are unreachable. */
    private Optional<ClockSkew> measured = Optional.empty();

    @Autowired
    private ClusterStateReplica cache;

    private Controller<ClusterId> controller;

    @BeforeEach
    void createController() {
        ClockApi agent = new ClockApi() {
            @Override
            public MonotonicTime readClock() {
                return new MonotonicTime(Duration.ZERO);
            }

            @Override
            public ClockSkew compareClock(StoreTime time) {
                assertThat(time.earliest()).isBeforeOrEqualTo(time.latest());
                return measured.orElseThrow(() -> new ResourceAccessException("refused"));
            }
        };
        controller = new ReconcilerRuntime(CLUSTERS.store, CLUSTERS.store, "test", System::nanoTime, registry)
                .newController(
                        new ControllerOptions("clocks", 1, Duration.ofMinutes(1), Duration.ofMillis(1)),
                        new ClockReconciler(CLUSTERS.store, cache::state, _ -> agent, registry, System::nanoTime));
        startWithBackups(BACKUPS);
        repository().add(BackupType.FULL, Optional.empty());
        CLUSTERS.await(
                db,
                () -> Optional.ofNullable(cache.state().clusters().get(db))
                        .flatMap(snapshot -> snapshot.primary())
                        .isPresent());
    }

    @AfterEach
    void stopController() {
        controller.stop();
    }

    private List<ClockSkewPeriod> measure(Duration offset, Duration uncertainty) {
        measured = Optional.of(new ClockSkew(offset, uncertainty));
        controller.runOnce();
        return CLUSTERS.store.read(view -> ClockHistory.of(view, db)).periods();
    }

    private List<Double> gauges() {
        return registry.find("holdfast.node.clock.skew").tag("cluster", db.value()).gauges().stream()
                .map(Gauge::value)
                .toList();
    }

    private ResultActions restore(String query, Instant time) throws Exception {
        return mvc.perform(withBody(
                "{\"cluster\": \"%1$s\", \"confirm\": \"%1$s\", \"target\": {\"time\": \"%2$s\"}}".formatted(db, time),
                withScope("admin", post("/api/v1/restores" + query))));
    }

    @Test
    void recordsPeriodsOnlyFromCertainMeasurements() {
        assertThat(measure(Duration.ofSeconds(2), Duration.ofSeconds(2))).isEmpty();

        List<ClockSkewPeriod> started = measure(Duration.ofSeconds(-3), Duration.ZERO);
        assertThat(started).extracting(ClockSkewPeriod::until).containsExactly(Optional.empty());
        assertThat(gauges()).containsExactly(-3.0, -3.0, -3.0);
        assertThat(measure(Duration.ofSeconds(-1), Duration.ofSeconds(2))).isEqualTo(started);

        assertThat(measure(HOUR, Duration.ZERO))
                .extracting(period -> period.until().isPresent())
                .containsExactly(true, false);
        assertThat(measure(Duration.ZERO, Duration.ZERO))
                .extracting(period -> period.until().isPresent())
                .containsExactly(true, true);
    }

    @Test
    void keepsPeriodOpenAndExportsNothingWhileAgentsAreUnreachable() throws Exception {
        measure(HOUR, Duration.ZERO);

        measured = Optional.empty();
        controller.runOnce();

        assertThat(gauges()).isEmpty();
        read(path("/backups"))
                .andExpect(jsonPath("$.clockSkews[0].node").exists())
                .andExpect(jsonPath("$.clockSkews[0].until").doesNotExist());
    }

    @Test
    void rejectsDryRunAndSendsSkewWithRestore() throws Exception {
        List<ClockSkewPeriod> periods = measure(HOUR, Duration.ZERO);
        Instant target = CLUSTERS.store.read(StateView::now).minusSeconds(20);

        restore("?dryRun=true", target)
                .andExpect(jsonPath("$.code").value("target-not-recoverable"))
                .andExpect(content().string(containsString("3600 s ahead")));
        finish(accepted(restore("", target)));

        assertThat(FakeBackupAgent.of(agent("b")).jobs(JobAction.StageRestore.class))
                .extracting(job -> ((JobAction.StageRestore) job.action()).clockSkews())
                .containsExactly(Optional.of(periods));
    }

    @Test
    void reportsNewestBackupThatIsDatedInFuture() throws Exception {
        Backup backup = repository().add(BackupType.FULL, Optional.empty());
        Instant future = backup.completedAt().plus(HOUR);
        repository().backups.set(1, backup.withStartedAt(future).withCompletedAt(future));

        read(path("/backups")).andExpect(jsonPath("$.problems[0]", containsString("B2, is dated in the future")));

        repository().add(BackupType.FULL, Optional.empty());
        read(path("/backups")).andExpect(jsonPath("$.problems").isEmpty());
    }
}
