package dev.holdfast.agent.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.supervision.ShutdownSwitchover.PrimaryStatus;
import dev.holdfast.agent.supervision.ShutdownSwitchover.Request;
import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.MaintenanceTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class ShutdownSwitchoverTest {

    private static final NodeId SELF = new NodeId("db-1");
    private static final NodeId OTHER = new NodeId("db-2");

    private final List<Request> requests = new ArrayList<>();

    /** The simulated clock. */
    private int second;

    @Test
    void waitsForThePromotionAfterTheLocalServerHasStopped() throws Exception {
        List<PrimaryStatus> statuses = List.of(
                new PrimaryStatus(SELF, true, FailoverPhase.STEADY, 4, List.of()),
                new PrimaryStatus(SELF, true, FailoverPhase.FENCING, 5, List.of()),
                new PrimaryStatus(OTHER, false, FailoverPhase.PROMOTING, 5, List.of()),
                new PrimaryStatus(OTHER, true, FailoverPhase.REPOINTING, 5, List.of()));

        run(() -> second == 0, () -> statuses.get(second));

        assertThat(requests).containsExactly(new Request(4, "db-1 is shutting down"));
        assertThat(second).isEqualTo(3);
    }

    @Test
    void repeatsAnAbortedSwitchoverInTheNewEpoch() throws Exception {
        run(
                () -> true,
                () -> new PrimaryStatus(second < 2 ? SELF : OTHER, true, FailoverPhase.STEADY, 4L + second, List.of()));

        assertThat(requests).extracting(Request::epoch).containsExactly(4L, 5L);
    }

    @Test
    void waitsForARestartingStandbyForHalfOfTheTimeout() throws Exception {
        var restart = new PrimaryView.RestartProgress(OTHER, "admin", MaintenanceTasks.Restart.State.REQUESTED, "");

        run(
                () -> true,
                () -> new PrimaryStatus(
                        requests.isEmpty() ? SELF : OTHER, true, FailoverPhase.STEADY, 4, List.of(restart)));

        assertThat(requests).hasSize(1);
        assertThat(second).isEqualTo(31);
    }

    @Test
    void neverDemotesAnotherNode() throws Exception {
        run(() -> true, () -> new PrimaryStatus(OTHER, second > 0, FailoverPhase.STEADY, 5, List.of()));

        assertThat(requests).isEmpty();
    }

    @Test
    void doesNotDelayAStandby() throws Exception {
        run(() -> false, ShutdownSwitchoverTest::unreachable);

        assertThat(second).isZero();
    }

    @Test
    void retriesUntilTheTimeout() throws Exception {
        run(() -> true, ShutdownSwitchoverTest::unreachable);

        assertThat(second).isEqualTo(60);
    }

    @Test
    void stopsRetryingWhenTheLastStandbyDisconnects() throws Exception {
        run(() -> second < 2, ShutdownSwitchoverTest::unreachable);

        assertThat(second).isEqualTo(2);
    }

    private static PrimaryStatus unreachable() {
        throw new ResourceAccessException("Connection refused");
    }

    private void run(BooleanSupplier isPrimaryWithStandbys, Supplier<PrimaryStatus> status) throws Exception {
        var control = new ShutdownSwitchover.ControlApi() {
            @Override
            public PrimaryStatus primary(ClusterId cluster) {
                return status.get();
            }

            @Override
            public void switchover(ClusterId cluster, Request request) {
                requests.add(request);
            }
        };
        new ShutdownSwitchover(
                        control,
                        new ClusterId("db"),
                        SELF,
                        isPrimaryWithStandbys,
                        () -> Duration.ofSeconds(second).toNanos(),
                        pause -> second += (int) pause.toSeconds())
                .run(Duration.ofSeconds(60));
    }
}
