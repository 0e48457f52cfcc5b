package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.feed.PostgresPrimary;
import dev.holdfast.gateway.tcp.route.ListenerId;
import dev.holdfast.gateway.tcp.route.ListenerKind;
import dev.holdfast.gateway.tcp.route.ReadWriteRoute;
import dev.holdfast.gateway.tcp.route.TcpTarget;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Listeners;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TcpListenerTest {

    private static final TcpTarget PROMOTED = new TcpTarget(new NodeId("n2"), new Endpoint("127.0.0.1", 5432));

    private final Queue<Consumer<PrimaryProbe.Result>> pendingProbes = new ArrayDeque<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void doesNotCloseReadinessGateDuringPromotion() {
        TcpListener listener = listenerWithPromotingNode(PROMOTED);
        assertThat(pendingProbes).hasSize(1);

        // The periodic probe.
        listener.probePrimary();
        assertThat(pendingProbes).hasSize(1);
        assertThat(listener.chooseTarget(Set.of())).isEmpty();

        pendingProbes.remove().accept(PrimaryProbe.Result.READY);
        assertThat(listener.isReadinessUnconfirmed()).isFalse();
        assertThat(listener.chooseTarget(Set.of())).contains(PROMOTED);

        listener.probePrimary();
        pendingProbes.remove().accept(PrimaryProbe.Result.NOT_READY);
        assertThat(listener.isReadinessUnconfirmed()).isTrue();
    }

    /** Queues each probe until the test completes it. */
    private final class FakePrimaryProbe implements PrimaryProbe {

        @Override
        public void probe(AgentAddress agent, Consumer<Result> callback) {
            pendingProbes.add(callback);
        }

        @Override
        public void awaitReady(AgentAddress agent, Consumer<Result> callback) {
            pendingProbes.add(callback);
        }
    }

    private TcpListener listenerWithPromotingNode(TcpTarget node) {
        ListenerId id = new ListenerId(new ClusterId("orders"), ListenerKind.READ_WRITE);
        TcpListener.ListenerContext context = new TcpListener.ListenerContext(
                (loop, address, timeout, handler) -> {
                    throw new AssertionError("no connection attempt is expected");
                },
                refusing -> {},
                new NodeConnectionCounter(),
                new FakePrimaryProbe(),
                timer,
                System::nanoTime);
        ReadWriteRoute promoting = new ReadWriteRoute(
                2,
                Optional.of(node),
                PostgresPrimary.PrimaryAvailability.PROMOTING,
                Optional.of(new AgentAddress.OfNode(
                        new ClusterId("db"), new NodeId("db-1"), new Endpoint("127.0.0.1", 9401))));
        ListenerMeters meters = new ListenerMeters(id, new SimpleMeterRegistry());
        return new TcpListener(id, new ConnectionCounter(), context, meters, promoting, Listeners.NONE);
    }
}
