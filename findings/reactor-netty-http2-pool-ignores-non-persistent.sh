#!/usr/bin/env bash
# Reactor Netty 1.3.9.
#
# Expected: Connection.markPersistent(false) retires a pooled connection, whichever protocol it uses.
# Observed: an HTTP/1.1 pool opens a new connection, but an HTTP/2 pool keeps using the marked one. It is retired only
# if the pool has an evictionPredicate that checks isPersistent().
#   HTTP11 default: replaced
#   H2C default: reused
#   H2C predicate: replaced
#
# Needs JDK 17 or later and mvn. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat >pom.xml <<'END'
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies><dependency>
    <groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty-http</artifactId><version>1.3.9</version>
  </dependency></dependencies>
</project>
END
cat >Pool.java <<'END'
import io.netty.channel.Channel;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionProvider;

public class Pool {
    public static void main(String[] args) throws Exception {
        run(HttpProtocol.HTTP11, "default", ConnectionProvider.builder("a"));
        run(HttpProtocol.H2C, "default", ConnectionProvider.builder("b"));
        run(HttpProtocol.H2C, "predicate", ConnectionProvider.builder("c").evictionPredicate((c, m) -> !c.isPersistent()));
        System.exit(0);
    }

    static void run(HttpProtocol protocol, String name, ConnectionProvider.Builder pool) throws Exception {
        var server = HttpServer.create().host("127.0.0.1").protocol(protocol)
                .handle((request, response) -> response.sendString(Mono.just(request.remoteAddress().toString())))
                .bindNow();
        var socket = new AtomicReference<Channel>();
        var client = HttpClient.create(pool.build()).protocol(protocol).remoteAddress(server::address)
                .doOnChannelInit((observer, channel, address) -> socket.set(channel));
        Supplier<String> clientPort = () -> client.get().responseContent().aggregate().asString().block();
        String first = clientPort.get();
        Thread.sleep(200);
        Connection.from(socket.get()).markPersistent(false);
        System.out.println(protocol + " " + name + ": " + (first.equals(clientPort.get()) ? "reused" : "replaced"));
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' Pool.java 2>errors | grep -E '^H' | tee observed || cat errors >&2
diff observed - <<<$'HTTP11 default: replaced\nH2C default: reused\nH2C predicate: replaced'
