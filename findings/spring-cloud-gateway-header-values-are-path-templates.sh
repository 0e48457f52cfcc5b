#!/usr/bin/env bash
# Spring Cloud Gateway 5.0.2 (WebFlux), with Spring Boot 4.1.2.
#
# Expected: SetResponseHeader substitutes variables, and leaves the rest of the value alone.
# Observed: a value with a brace is expanded as a URI path. A URL loses one slash, and a JSON value, as in the NEL
# header, raises an error on each request.
#   https://a.example/7 -> https://a.example/7
#   https://a.example/{id} -> https:/a.example/7
#   {"max_age": 60} -> Map has no value for '"max_age"'
#
# Needs JDK 25 and mvn. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat >pom.xml <<'END'
<project>
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>4.1.2</version>
  </parent>
  <groupId>finding</groupId><artifactId>finding</artifactId>
  <dependencies>
    <dependency>
      <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-gateway-server-webflux</artifactId>
      <version>5.0.2</version>
    </dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId></dependency>
  </dependencies>
</project>
END
cat >Finding.java <<'END'
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.cloud.gateway.filter.factory.SetResponseHeaderGatewayFilterFactory;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import reactor.core.publisher.Mono;

void main() {
    for (String value : List.of("https://a.example/7", "https://a.example/{id}", "{\"max_age\": 60}")) {
        var filter = new SetResponseHeaderGatewayFilterFactory().apply(config -> config.setName("A").setValue(value));
        var exchange = MockServerWebExchange.from(MockServerHttpRequest.get("/"));
        ServerWebExchangeUtils.putUriTemplateVariables(exchange, Map.of("id", "7"));
        try {
            filter.filter(exchange, filtered -> Mono.empty()).block();
            IO.println(value + " -> " + exchange.getResponse().getHeaders().getFirst("A"));
        } catch (IllegalArgumentException e) {
            IO.println(value + " -> " + e.getMessage());
        }
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' Finding.java | grep -v DEBUG | tee observed
diff observed - <<'END'
https://a.example/7 -> https://a.example/7
https://a.example/{id} -> https:/a.example/7
{"max_age": 60} -> Map has no value for '"max_age"'
END
