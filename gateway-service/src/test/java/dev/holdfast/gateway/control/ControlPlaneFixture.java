package dev.holdfast.gateway.control;

import dev.holdfast.gateway.GatewayConfiguration;
import dev.holdfast.gateway.balancing.activity.NodeActivity;
import dev.holdfast.gateway.routing.feed.FeedTransport;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.feed.RoutingFeedServer;
import dev.holdfast.platform.store.ClusterStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.util.FileSystemUtils;
import org.springframework.web.reactive.function.client.ClientResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs the real control plane on a free port, with the store and node activity that the test supplies. */
public final class ControlPlaneFixture implements AutoCloseable {

    private final ConfigurableApplicationContext shared;
    private final ConfigurableApplicationContext plane;
    private final RoutingFeedServer feed;
    private final Path directory;
    private final int port;

    private ControlPlaneFixture(
            ConfigurableApplicationContext shared,
            ConfigurableApplicationContext plane,
            RoutingFeedServer feed,
            Path directory) {
        this.feed = feed;
        this.shared = shared;
        this.plane = plane;
        this.directory = directory;
        this.port = plane.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    /**
     * Starts the control plane.
     *
     * @param settings additional configuration, each as {@code --name=value}
     */
    public static ControlPlaneFixture start(ClusterStateStore store, NodeActivity activity, String... settings) {
        return start(store, activity, _ -> {}, settings);
    }

    /** Starts the control plane, whose context the initializer can change. */
    public static ControlPlaneFixture start(
            ClusterStateStore store,
            NodeActivity activity,
            ApplicationContextInitializer<ConfigurableApplicationContext> initializer,
            String... settings) {
        Path directory = temporaryDirectory();
        List<String> args = new ArrayList<>(List.of(
                "--holdfast.gateway.control-port=0",
                "--holdfast.gateway.snapshot-file=" + directory.resolve("snapshot.json"),
                "--logging.structured.format.console=",
                "--spring.lifecycle.timeout-per-shutdown-phase=2s"));
        String[] scopes = {"read", "operate", "admin", "gateway", "gateway-stats"};
        for (int i = 0; i < scopes.length; i++) {
            String prefix = "--holdfast.access.tokens[" + i + "].";
            args.add(prefix + "name=a-" + scopes[i]);
            args.add(prefix + "sha256=" + TokenDirectory.sha256(scopes[i] + "-token"));
            args.add(prefix + "scopes=" + scopes[i]);
        }
        args.addAll(List.of(settings));
        RoutingFeedServer feed = new RoutingFeedServer(store);
        FeedTransport transport = new FeedTransport(() -> List.of(feed.address()), Credentials.NONE, true);
        String[] all = args.toArray(String[]::new);
        ConfigurableApplicationContext shared = new SpringApplicationBuilder(GatewayConfiguration.class)
                .web(WebApplicationType.NONE)
                .initializers((GenericApplicationContext context) -> {
                    context.registerBean(
                            "testFeed", FeedTransport.class, () -> transport, bean -> bean.setPrimary(true));
                    context.registerBean(NodeActivity.class, () -> activity, bean -> bean.setPrimary(true));
                })
                .run(all);
        ConfigurableApplicationContext plane = new SpringApplicationBuilder(ControlPlane.class)
                .parent(shared)
                .initializers(initializer)
                .web(WebApplicationType.REACTIVE)
                .properties("spring.config.name=control-plane")
                .run(all);
        return new ControlPlaneFixture(shared, plane, feed, directory);
    }

    public void publish(ApplicationEvent event) {
        plane.publishEvent(event);
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** Returns a client without a token. */
    public WebTestClient anonymousClient() {
        return WebTestClient.bindToServer()
                .baseUrl(address().toString())
                .responseTimeout(Duration.ofSeconds(20))
                .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(8 * 1024 * 1024))
                .filter((request, next) -> next.exchange(request).flatMap(ControlPlaneFixture::bufferBody))
                .build();
    }

    /**
     * Reads the body, so that a test that checks only the status does not leak Netty buffers. Streams are skipped
     * because they never end.
     */
    private static Mono<ClientResponse> bufferBody(ClientResponse response) {
        boolean stream = response.headers()
                .contentType()
                .filter(MediaType.TEXT_EVENT_STREAM::isCompatibleWith)
                .isPresent();
        return stream
                ? Mono.just(response)
                : response.bodyToMono(byte[].class)
                        .defaultIfEmpty(new byte[0])
                        .map(body -> response.mutate()
                                .body(Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(body)))
                                .build());
    }

    /** Returns a client with a token of the given scope: read, operate, admin, gateway or gateway-stats. */
    public WebTestClient clientWithScope(String scope) {
        return anonymousClient()
                .mutate()
                .defaultHeaders(headers -> headers.setBearerAuth(scope + "-token"))
                .build();
    }

    @Override
    public void close() {
        plane.close();
        shared.close();
        feed.close();
        try {
            FileSystemUtils.deleteRecursively(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("holdfast-control");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
