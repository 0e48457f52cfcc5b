#!/usr/bin/env bash
# Spring Cloud Gateway 5.0.2 (WebFlux), with Spring Boot 4.1.2.
#
# Expected: the predicate Method=PROPFIND matches a WebDAV PROPFIND request.
# Observed: it is accepted, but matches only the eight methods for which HttpMethod has a constant.
#   PATCH: true
#   PROPFIND: false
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
import org.springframework.cloud.gateway.handler.predicate.MethodRoutePredicateFactory;
import org.springframework.http.HttpMethod;

void main() {
    for (String method : List.of("PATCH", "PROPFIND")) {
        var predicate = new MethodRoutePredicateFactory().apply(config -> config.setMethods(HttpMethod.valueOf(method)));
        var request = MockServerHttpRequest.method(HttpMethod.valueOf(method), "/");
        IO.println(method + ": " + predicate.test(MockServerWebExchange.from(request)));
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' Finding.java | grep -v DEBUG | tee observed
diff observed - <<'END'
PATCH: true
PROPFIND: false
END
