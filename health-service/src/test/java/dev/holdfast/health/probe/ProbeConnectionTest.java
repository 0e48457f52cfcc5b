package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Hooks;

/** Tests the lifetime of a keep-alive connection in simulated time. */
class ProbeConnectionTest {

    private static final CheckTarget TARGET = new CheckTarget(
            new NodeId("shop-1"),
            new ClusterId("shop"),
            new Endpoint("10.0.0.1", 80),
            HealthCheck.DEFAULT,
            NodeTls.DEFAULT);

    private static final Duration LIFETIME = Duration.ofSeconds(7);

    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

    private final IdleConnections pool = new IdleConnections(4);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final AtomicReference<String> result = new AtomicReference<>("nothing yet");
    private ProbeConnection connection;

    @BeforeEach
    void setUp() {
        channel.freezeTime();
        connection = new ProbeConnection(TARGET, channel, new ConnectionState(false), LIFETIME, pool);
        channel.pipeline().addLast(new HttpResponseDecoder(), connection);
    }

    private Disposable sendRequest() {
        Disposable subscription = connection
                .execute(connection.state())
                .map(ProbeOutput::detail)
                .subscribe(result::set, failure -> result.set(failure.toString()));
        channel.runPendingTasks();
        return subscription;
    }

    private void receive(String data) {
        channel.writeInbound(Unpooled.copiedBuffer(data, US_ASCII));
    }

    @Test
    void sendsHostAndUserAgentHeaders() {
        sendRequest();
        ByteBuf request = channel.readOutbound();
        assertThat(request.toString(US_ASCII))
                .isEqualTo(
                        "GET / HTTP/1.1\r\nAccept: */*\r\nHost: 10.0.0.1\r\nUser-Agent: holdfast-health-check\r\n\r\n");
        request.release();
    }

    @Test
    void closesIdleConnectionAfterLifetime() {
        sendRequest();
        receive(OK);
        assertThat(result).hasValue("200 from GET /");
        assertThat(channel.isOpen()).isTrue();

        channel.advanceTimeBy(LIFETIME.toMillis() - 1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isTrue();
        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isFalse();
        assertThat(pool.take(TARGET.node())).isEmpty();
    }

    @Test
    void closesConnectionWhenPoolIsFull() {
        for (int i = 0; i < 3; i++) {
            EmbeddedChannel other = new EmbeddedChannel();
            assertThat(pool.offer(
                            new NodeId("other-" + i),
                            new ProbeConnection(TARGET, other, new ConnectionState(false), LIFETIME, pool)))
                    .isTrue();
        }
        sendRequest();
        receive(OK);
        assertThat(result).hasValue("200 from GET /");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void completesInFlightCheckWhenLifetimeExpires() {
        sendRequest();
        channel.advanceTimeBy(LIFETIME.toMillis(), TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        receive(OK);
        assertThat(result).hasValue("200 from GET /");
        assertThat(channel.isOpen()).isFalse();
        assertThat(pool.take(TARGET.node())).isEmpty();
    }

    @Test
    void closesConnectionWithoutErrorWhenCheckIsCanceled() {
        List<Throwable> dropped = new ArrayList<>();
        Hooks.onErrorDropped(dropped::add);
        try {
            sendRequest().dispose();
            channel.runPendingTasks();
        } finally {
            Hooks.resetOnErrorDropped();
        }
        assertThat(channel.isOpen()).isFalse();
        assertThat(result).hasValue("nothing yet");
        assertThat(dropped).isEmpty();
    }

    @Test
    void closesConnectionOnUnsolicitedResponse() {
        sendRequest();
        receive(OK + OK);
        assertThat(result).hasValue("200 from GET /");
        assertThat(channel.isOpen()).isFalse();
        assertThat(pool.take(TARGET.node())).isEmpty();
    }

    @Test
    void ignoresInformationalResponse() {
        sendRequest();
        receive("HTTP/1.1 103 Early Hints\r\nLink: </style.css>\r\n\r\n");
        assertThat(result).hasValue("nothing yet");
        receive("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n");
        assertThat(result.get()).startsWith("503 from GET /, but expectedStatus is ");
        assertThat(channel.isOpen())
                .as("the connection is not reused after a failed check")
                .isFalse();
    }
}
