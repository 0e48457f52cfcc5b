package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.Retries;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the statuses of a real gRPC server count in the statistics of its node. */
class GrpcErrorsIT {

    private static final NodeId NODE = new NodeId("rpc");
    private static final HealthCheckRequest REQUEST = HealthCheckRequest.getDefaultInstance();
    private static final HealthCheckResponse RESPONSE = HealthCheckResponse.getDefaultInstance();

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private final TestGateway gateway = SHARED.get();
    private final List<Server> servers = new ArrayList<>();
    private final ManagedChannel channel = Grpc.newChannelBuilder(
                    "127.0.0.1:" + gateway.process().dataPort(), InsecureChannelCredentials.create())
            .build();

    @BeforeEach
    void declare() {
        // Any wait counts as unusually long. Calls are not retried after this timeout.
        Retries retries = new Retries(1, Optional.of(Duration.ofMillis(1)), false, Duration.ofMinutes(1), 20, 3);
        // A call that counted as both a success and a failure could not reach this failure rate.
        Ejection ejection = new Ejection(5, 90, Optional.empty(), Duration.ofMinutes(1), Duration.ofMinutes(5), 50);
        gateway.declare(
                TestSettings.withEjection(ejection)
                        .with()
                        .retries(retries)
                        .protocol(NodeProtocol.H2C)
                        .build(),
                List.of());
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        servers.forEach(Server::shutdownNow);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void countsServerFaultAsError(boolean afterMessage) throws IOException {
        addNode(NODE.value(), endingWith(Status.INTERNAL, afterMessage));
        long regionErrors = regionErrors();

        assertThat(call()).isEqualTo(Status.Code.INTERNAL);

        gateway.awaitCounts(NODE.value(), 1, 1, 0);
        assertThat(regionErrors()).isEqualTo(regionErrors + 1);
        assertThat(gateway.activity().lastFailure(NODE).orElseThrow().kind()).isEqualTo("grpc-status-13");
        MeterRegistry meters = gateway.process().shared().getBean(MeterRegistry.class);
        await().untilAsserted(() -> assertThat(meters.find("holdfast.gateway.requests")
                        .tags("node", "rpc", "outcome", "5xx")
                        .timers())
                .extracting(Timer::count)
                .containsExactly(1L));
        assertThat(meters.find("holdfast.gateway.failures")
                        .tags("node", "rpc", "failure", "error")
                        .counters())
                .extracting(Counter::count)
                .containsExactly(1.0);
    }

    @ParameterizedTest
    @CsvSource({"OK, true", "NOT_FOUND, false", "NOT_FOUND, true"})
    void doesNotCountOtherStatusesAsErrors(Status.Code code, boolean afterMessage) throws IOException {
        addNode(NODE.value(), endingWith(code.toStatus(), afterMessage));

        assertThat(call()).isEqualTo(code);

        gateway.awaitCounts(NODE.value(), 1, 0, 1);
        assertThat(gateway.activity().lastFailure(NODE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ejectsNodeThatFailsEveryCall(boolean afterMessage) throws IOException {
        addNode(NODE.value(), endingWith(Status.INTERNAL, afterMessage));
        addNode("sound", endingWith(Status.OK, true));

        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    call();
                    return gateway.activity().nodeView(NODE).ejectedUntil().isPresent();
                });

        assertThat(call()).isEqualTo(Status.Code.OK);
    }

    @Test
    void countsStreamThatBreaksAsOneError() throws IOException {
        addNode(NODE.value(), responses -> responses.onNext(RESPONSE));
        Iterator<HealthCheckResponse> stream =
                HealthGrpc.newBlockingStub(channel).watch(REQUEST);
        assertThat(stream.next()).isEqualTo(RESPONSE);
        assertThat(gateway.trafficOf(NODE.value()).responses())
                .as("an open stream is evidence too")
                .isOne();

        servers.getFirst().shutdownNow();

        assertThatThrownBy(stream::next).isInstanceOf(StatusRuntimeException.class);
        gateway.awaitCounts(NODE.value(), 1, 1, 0);
    }

    @Test
    void doesNotCountStreamThatClientCancelsAsError() throws IOException {
        addNode(NODE.value(), responses -> responses.onNext(RESPONSE));
        assertThat(HealthGrpc.newBlockingStub(channel).watch(REQUEST).next()).isEqualTo(RESPONSE);

        channel.shutdownNow();

        gateway.awaitCounts(NODE.value(), 1, 0, 1);
    }

    @Test
    void countsWaitOfCallThatClientAbandons() throws IOException {
        CompletableFuture<Boolean> received = new CompletableFuture<>();
        addNode(NODE.value(), responses -> received.complete(true));
        Future<HealthCheckResponse> call = HealthGrpc.newFutureStub(channel).check(REQUEST);
        await().pollDelay(Duration.ofMillis(200)).until(received::isDone);

        call.cancel(true);

        gateway.awaitCounts(NODE.value(), 0, 0, 1);
    }

    private static Consumer<StreamObserver<HealthCheckResponse>> endingWith(Status status, boolean afterMessage) {
        return responses -> {
            if (afterMessage) {
                responses.onNext(RESPONSE);
            }
            responses.onError(status.asException());
        };
    }

    private void addNode(String name, Consumer<StreamObserver<HealthCheckResponse>> behavior) throws IOException {
        Server server = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(new HealthGrpc.HealthImplBase() {
                    @Override
                    public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> responses) {
                        behavior.accept(responses);
                    }

                    @Override
                    public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> responses) {
                        behavior.accept(responses);
                    }
                })
                .build()
                .start();
        servers.add(server);
        gateway.addNode(name, new Endpoint("127.0.0.1", server.getPort()));
    }

    private Status.Code call() {
        try {
            HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(Duration.ofSeconds(60))
                    .watch(REQUEST)
                    .forEachRemaining(_ -> {});
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    private long regionErrors() {
        return gateway.activity().trafficByRegion().stream()
                .mapToLong(region -> region.errors())
                .sum();
    }
}
