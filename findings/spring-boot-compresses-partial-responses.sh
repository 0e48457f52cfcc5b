#!/usr/bin/env bash
# Spring Boot 4.1.2 on Reactor Netty 1.3.9.
#
# Expected: server.compression skips partial responses, adds Vary, and does not reuse a strong ETag for other bytes.
# Observed: a 206 response is compressed under its original Content-Range, even with Cache-Control: no-transform. The
# ETag stays strong, and there is no Vary.
#   206 [gzip] [bytes 0-2999/5000] ["1"] []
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
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-reactor-netty</artifactId><version>4.1.2</version>
  </dependency></dependencies>
</project>
END
cat >Partial.java <<'END'
import java.net.InetAddress;
import java.util.List;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.Compression;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

public class Partial {
    public static void main(String[] args) {
        var compression = new Compression();
        compression.setEnabled(true);
        var factory = new NettyReactiveWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        factory.setCompression(compression);
        var server = factory.getWebServer((request, response) -> {
            response.setRawStatusCode(206);
            response.getHeaders().set("Content-Type", "text/plain");
            response.getHeaders().set("Content-Range", "bytes 0-2999/5000");
            response.getHeaders().set("Cache-Control", "no-transform");
            response.getHeaders().set("ETag", "\"1\"");
            return response.writeWith(Mono.just(response.bufferFactory().wrap(new byte[3000])));
        });
        server.start();
        var head = HttpClient.create().host("127.0.0.1").port(server.getPort())
                .headers(headers -> headers.set("Accept-Encoding", "gzip")).get().response().block();
        System.out.print(head.status().code());
        for (String name : List.of("Content-Encoding", "Content-Range", "ETag", "Vary")) {
            System.out.print(" " + head.responseHeaders().getAll(name));
        }
        System.out.println();
        System.exit(0);
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' Partial.java 2>errors | grep -E '^206' | tee observed || cat errors >&2
diff observed - <<<'206 [gzip] [bytes 0-2999/5000] ["1"] []'
