#!/usr/bin/env bash
# Spring Cloud Gateway 5.0.2 (WebFlux), with Spring Boot 4.1.2.
#
# Expected: with matchTrailingSlash, which is the default, the predicate Path=/a also matches /a/.
# Observed: the option is accepted and has no effect.
#   /a: true
#   /a/: false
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
import org.springframework.boot.webflux.autoconfigure.WebFluxProperties;
import org.springframework.cloud.gateway.handler.predicate.PathRoutePredicateFactory;

void main() {
    var predicate = new PathRoutePredicateFactory(new WebFluxProperties())
            .apply(config -> config.setPatterns(List.of("/a")).setMatchTrailingSlash(true));
    for (String path : List.of("/a", "/a/")) {
        IO.println(path + ": " + predicate.test(MockServerWebExchange.from(MockServerHttpRequest.get(path))));
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' Finding.java | grep -v DEBUG | tee observed
diff observed - <<'END'
/a: true
/a/: false
END
