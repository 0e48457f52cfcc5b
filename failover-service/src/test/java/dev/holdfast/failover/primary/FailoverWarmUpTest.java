package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.AvailabilityHistory;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class FailoverWarmUpTest {

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.fixed(Instant.EPOCH));
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Leases leases = mock();
    private final AgentClientFactory agents = mock();
    private final Executor executor = mock();
    private final AvailabilityHistory history = mock();
    private final FailoverWarmUp warmUp = new FailoverWarmUp(
            new ReconcilerRuntime(store, leases, "test", () -> 0, meters),
            new FailoverClients(agents, mock(), executor),
            history,
            HoldfastJson.jsonMapper());

    @Test
    void completesFailoverWithoutSideEffects() {
        PrimaryRecord record = store.dryRun(change -> {
            assertThat(warmUp.run(change)).isTrue();
            return change.primary(new ClusterId("warm-up-0")).orElseThrow().record();
        });

        assertThat(record.primaryState().primary()).isEqualTo(new NodeId("warm-up-0-2"));
        assertThat(record.phase()).isIn(FailoverPhase.RECOVERING, FailoverPhase.STEADY);
        assertThat(meters.getMeters()).isEmpty();
        verifyNoInteractions(leases, agents, executor, history);
    }

    @Test
    void endsWhenTheStoreIsLost() {
        RuntimeException lost = new IllegalStateException("the connection was lost");

        assertThatThrownBy(() -> store.dryRun(change -> {
                    StateChange failing = mock(StateChange.class, delegatesTo(change));
                    doAnswer(delegatesTo(change)).doThrow(lost).when(failing).clusterSnapshot(any(Cluster.class));
                    return warmUp.run(failing);
                }))
                .isSameAs(lost);
    }

    @Test
    void waitsForEndOfGlobalPause() {
        boolean done = store.dryRun(change -> {
            change.record(JournalEntry.of(EventType.FAILOVER_PAUSED, "test", "paused"));
            change.put(new GlobalPause(new ClusterPrimary.Pause("test", "upgrade", change.now()), Revision.NONE));
            return warmUp.run(change);
        });

        assertThat(done).isFalse();
    }
}
