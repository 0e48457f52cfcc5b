package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeProtocol;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Tests calls through the gateway to a real server of the standard gRPC health service. */
class GrpcIT {

    private static final Metadata.Key<String> COST = Metadata.Key.of("x-cost", Metadata.ASCII_STRING_MARSHALLER);

    /** Reactor Netty 1.4.1 does not allow this name in trailers. */
    private static final Metadata.Key<String> RETRY_AFTER =
            Metadata.Key.of("retry-after", Metadata.ASCII_STRING_MARSHALLER);

    private static final MethodDescriptor<HealthCheckRequest, HealthCheckResponse> QUIET =
            HealthGrpc.getCheckMethod().toBuilder()
                    .setFullMethodName("test.Quiet/Wait")
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .build();

    private static final HealthStatusManager health = new HealthStatusManager();

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static Server server;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    @SuppressWarnings("NullAway.Init") // Opened before all tests.
    private static ManagedChannel channel;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(health.getHealthService())
                .addService(quietService())
                .intercept(new CostTrailerInterceptor())
                .build()
                .start();
        gateway = TestGateway.start(directory, "--holdfast.gateway.limits.body-idle-timeout=300ms");
        gateway.declare(
                TestSettings.withRequestTimeout(Duration.ofMillis(300))
                        .with()
                        .protocol(NodeProtocol.H2C)
                        .build(),
                List.of());
        gateway.addNode("rpc", new Endpoint("127.0.0.1", server.getPort()));
        channel = Grpc.newChannelBuilder(
                        "127.0.0.1:" + gateway.process().dataPort(), InsecureChannelCredentials.create())
                .build();
    }

    @AfterAll
    static void stop() {
        channel.shutdownNow();
        gateway.close();
        server.shutdownNow();
    }

    /** Ends each call with unannounced trailers. */
    private static final class CostTrailerInterceptor implements ServerInterceptor {

        @Override
        public <A, B> ServerCall.Listener<A> interceptCall(
                ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
            return next.startCall(
                    new SimpleForwardingServerCall<>(call) {
                        @Override
                        public void close(Status status, Metadata trailers) {
                            trailers.put(COST, "7");
                            trailers.put(RETRY_AFTER, "5");
                            super.close(status, trailers);
                        }
                    },
                    headers);
        }
    }

    private static HealthCheckRequest checkRequest(String service) {
        return HealthCheckRequest.newBuilder().setService(service).build();
    }

    private static HealthGrpc.HealthBlockingStub stub() {
        return HealthGrpc.newBlockingStub(channel).withDeadlineAfter(10, TimeUnit.SECONDS);
    }

    @Test
    void forwardsCallsWithAllTrailers() {
        AtomicReference<Metadata> headers = new AtomicReference<>();
        AtomicReference<Metadata> trailers = new AtomicReference<>();
        HealthCheckResponse response = stub().withInterceptors(
                        MetadataUtils.newCaptureMetadataInterceptor(headers, trailers))
                .check(checkRequest(""));
        assertThat(response.getStatus()).isEqualTo(ServingStatus.SERVING);
        assertThat(trailers.get().getAll(COST)).containsExactly("7");
        assertThat(trailers.get().getAll(RETRY_AFTER)).containsExactly("5");
    }

    @Test
    void forwardsErrorsUnchanged() {
        assertThatThrownBy(() -> stub().check(checkRequest("unknown")))
                .isInstanceOfSatisfying(StatusRuntimeException.class, e -> {
                    assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
                    assertThat(Objects.requireNonNull(e.getTrailers()).get(COST))
                            .isEqualTo("7");
                });
    }

    @Test
    void streamsMessagesImmediatelyAndPropagatesCancellation() {
        health.setStatus("shop", ServingStatus.SERVING);
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            Iterator<HealthCheckResponse> changes =
                    call.wrap(() -> stub().watch(checkRequest("shop"))).call();
            assertThat(changes.next().getStatus()).isEqualTo(ServingStatus.SERVING);
            health.setStatus("shop", ServingStatus.NOT_SERVING);
            assertThat(changes.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
            assertThat(outstanding()).isEqualTo(1);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        await().atMost(Duration.ofSeconds(10)).until(() -> outstanding() == 0);
    }

    /** Sends nothing, not even headers, for longer than both {@code requestTimeout} and {@code body-idle-timeout}. */
    private static ServerServiceDefinition quietService() {
        return ServerServiceDefinition.builder("test.Quiet")
                .addMethod(QUIET, ServerCalls.asyncBidiStreamingCall(responses -> {
                    var _ = Mono.delay(Duration.ofSeconds(1)).subscribe(tick -> {
                        responses.onNext(HealthCheckResponse.getDefaultInstance());
                        responses.onCompleted();
                    });
                    return new DiscardingObserver();
                }))
                .build();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void honorsDeadlineOfQuietStream(boolean halfClosed) throws Exception {
        BlockingClientCall<HealthCheckRequest, HealthCheckResponse> call = ClientCalls.blockingBidiStreamingCall(
                channel, QUIET, CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS));
        assertThat(call.write(checkRequest(""))).isTrue();
        if (halfClosed) {
            call.halfClose();
        }
        assertThat(call.read()).isNotNull();
        assertThat(call.read()).isNull();
    }

    /** Ignores a client's messages. */
    private static final class DiscardingObserver implements StreamObserver<HealthCheckRequest> {

        @Override
        public void onNext(HealthCheckRequest message) {}

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }

    private static int outstanding() {
        return gateway.activity().nodeView(new NodeId("rpc")).outstanding();
    }
}
