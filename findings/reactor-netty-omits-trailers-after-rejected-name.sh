#!/usr/bin/env bash
# Reactor Netty 1.3.9.
#
# Expected: an HTTP/2 server sends any application metadata as trailers, as gRPC does, or else fails the response.
# Observed: names such as retry-after and date are rejected. The exception is only logged, the trailers after the
# rejected one are omitted, and the response ends normally. A proxied gRPC call can therefore lose its status.
#   x-retry-after: 200 [grpc-status, x-first, x-retry-after]
#   retry-after: 200 [x-first]
#   date: 200 [x-first]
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
cat >Trailers.java <<'END'
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

public class Trailers {
    public static void main(String[] args) {
        var server = HttpServer.create().host("127.0.0.1").protocol(HttpProtocol.H2C)
                .handle((request, response) -> response
                        .trailerHeaders(all -> all.add("x-first", "1").add(request.path(), "5").add("grpc-status", "0"))
                        .sendString(Flux.just("a", "b")))
                .bindNow();
        var client = HttpClient.create().protocol(HttpProtocol.H2C).remoteAddress(server::address);
        for (String name : List.of("x-retry-after", "retry-after", "date")) {
            String received = client.get().uri("/" + name)
                    .response((head, body) -> body.then(head.trailerHeaders()).map(all -> head.status().code() + " "
                            + all.names().stream().filter(key -> !key.startsWith("x-http2-")).sorted().toList()))
                    .blockLast();
            System.out.println(name + ": " + received);
        }
        System.exit(0);
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' Trailers.java 2>errors | grep -E '^[a-z-]+: ' | tee observed || cat errors >&2
diff observed - <<'END'
x-retry-after: 200 [grpc-status, x-first, x-retry-after]
retry-after: 200 [x-first]
date: 200 [x-first]
END
