package dev.holdfast.gateway.http.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.forwarding.ConnectionPool;
import dev.holdfast.gateway.settings.GatewaySettings;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

class AddressWatcherTest {

    /** Null during a DNS outage. */
    private volatile @Nullable String record = "127.0.0.1";

    private final AtomicInteger failedLookups = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(strings = {"HTTP11", "H2C"})
    void followsChangedRecordAndSurvivesDnsOutage(HttpProtocol protocol) throws Exception {
        GatewaySettings settings = new Binder().bindOrCreate("holdfast.gateway", GatewaySettings.class);
        ConnectionPool pool = new ConnectionPool(settings, new Resolvers());
        DisposableServer old = serve("127.0.0.1", 0, protocol);
        DisposableServer moved = serve("127.0.0.2", old.port(), protocol);
        try {
            HttpClient client = pool.retryableClient().protocol(protocol);
            Callable<String> get = () -> client.get()
                    .uri("http://app.test:" + old.port())
                    .responseContent()
                    .aggregate()
                    .asString()
                    .blockOptional()
                    .orElseThrow();
            assertThat(get.call()).isEqualTo("127.0.0.1");

            record = null;
            await().until(() -> failedLookups.get() > 0);
            assertThat(get.call()).isEqualTo("127.0.0.1");

            record = "127.0.0.2";
            await().atMost(Duration.ofSeconds(10)).until(get, "127.0.0.2"::equals);
        } finally {
            pool.stop();
            old.disposeNow();
            moved.disposeNow();
        }
    }

    private static DisposableServer serve(String address, int port, HttpProtocol protocol) {
        return HttpServer.create()
                .protocol(protocol)
                .host(address)
                .port(port)
                .handle((request, response) -> response.sendString(Mono.just(address)))
                .bindNow();
    }

    private final class Resolvers extends AddressResolverGroup<InetSocketAddress> {

        @Override
        protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
            return new InetNameResolver(executor) {
                @Override
                protected void doResolve(String name, Promise<InetAddress> promise) throws UnknownHostException {
                    promise.setSuccess(lookUp(name));
                }

                @Override
                protected void doResolveAll(String name, Promise<List<InetAddress>> promise)
                        throws UnknownHostException {
                    promise.setSuccess(List.of(lookUp(name)));
                }
            }.asAddressResolver();
        }

        private InetAddress lookUp(String name) throws UnknownHostException {
            String address = record;
            if (address == null) {
                failedLookups.incrementAndGet();
                throw new UnknownHostException(name);
            }
            return InetAddress.ofLiteral(address);
        }
    }
}
