package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.tls.ClientBundles;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpServer;

class HttpProbeTest {

    /** Null during a DNS outage. */
    private volatile @Nullable String record = "127.0.0.1";

    private final List<String> checked = new CopyOnWriteArrayList<>();

    @Test
    void followsChangedRecordAndSurvivesDnsOutage() {
        LoopResources loops = LoopResources.create("test-probes", 1, true);
        HttpProbe http = new HttpProbe(
                new SocketConnector(
                        loops, ClientBundles.NONE, TcpClient.newConnection().resolver(new Resolvers())),
                IdleConnections.withSystemLimit());
        DisposableServer old = serve("127.0.0.1", 0);
        DisposableServer moved = serve("127.0.0.2", old.port());
        CheckTarget target = new CheckTarget(
                new NodeId("app-1"),
                new ClusterId("app"),
                new Endpoint("app.test", old.port()),
                HealthCheck.DEFAULT,
                NodeTls.DEFAULT);
        try {
            http.execute(target, new ConnectionState(false)).block();
            record = null;
            http.execute(target, new ConnectionState(false)).block();
            record = "127.0.0.2";
            http.execute(target, new ConnectionState(false)).block();

            assertThat(checked).containsExactly("127.0.0.1", "127.0.0.1", "127.0.0.2");
        } finally {
            old.disposeNow();
            moved.disposeNow();
            loops.dispose();
        }
    }

    @Test
    void acceptsBareLineFeedsInResponseHead() {
        LoopResources loops = LoopResources.create("test-probes", 1, true);
        HttpProbe http =
                new HttpProbe(new SocketConnector(loops, ClientBundles.NONE), IdleConnections.withSystemLimit());
        DisposableServer node = TcpServer.create()
                .host("127.0.0.1")
                .handle((in, out) ->
                        out.sendString(in.receive().map(request -> "HTTP/1.1 200 OK\nContent-Length: 2\n\nok")))
                .bindNow();
        CheckTarget target = new CheckTarget(
                new NodeId("app-1"),
                new ClusterId("app"),
                new Endpoint("127.0.0.1", node.port()),
                HealthCheck.DEFAULT,
                NodeTls.DEFAULT);
        try {
            ProbeOutput output = http.execute(target, new ConnectionState(false))
                    .blockOptional()
                    .orElseThrow();

            assertThat(output.outcome().isSuccess()).as(output.detail()).isTrue();
        } finally {
            node.disposeNow();
            loops.dispose();
        }
    }

    private DisposableServer serve(String address, int port) {
        return HttpServer.create()
                .host(address)
                .port(port)
                .handle((request, response) -> {
                    checked.add(address);
                    return response.send();
                })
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
                throw new UnknownHostException(name);
            }
            return InetAddress.ofLiteral(address);
        }
    }
}
