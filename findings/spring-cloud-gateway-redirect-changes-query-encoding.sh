#!/usr/bin/env bash
# Spring Cloud Gateway 5.0.2 (WebFlux), with Spring Boot 4.1.2.
#
# Expected: RedirectTo with includeRequestParams appends the query of the request to the URL, and changes neither.
# Observed: the query is decoded, so a plus sign becomes a space for the next server, and one parameter becomes two.
# The configured URL is encoded a second time.
#   https://a.example/ /?q=1 -> https://a.example/?q=1
#   https://a.example/ /?q=1%2B1 -> https://a.example/?q=1+1
#   https://a.example/ /?q=a%26b%3Dc -> https://a.example/?q=a&b=c
#   https://a.example/new%20page /?q=1 -> https://a.example/new%2520page?q=1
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
import org.springframework.cloud.gateway.filter.factory.RedirectToGatewayFilterFactory;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.publisher.Mono;

void redirect(String url, String request) {
    var filter = new RedirectToGatewayFilterFactory().apply("302", url, true);
    var exchange = MockServerWebExchange.from(MockServerHttpRequest.method(HttpMethod.GET, URI.create(request)));
    filter.filter(exchange, filtered -> Mono.empty()).block();
    IO.println(url + " " + request + " -> " + exchange.getResponse().getHeaders().getFirst("Location"));
}

void main() {
    redirect("https://a.example/", "/?q=1");
    redirect("https://a.example/", "/?q=1%2B1");
    redirect("https://a.example/", "/?q=a%26b%3Dc");
    redirect("https://a.example/new%20page", "/?q=1");
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' Finding.java | grep -v DEBUG | tee observed
diff observed - <<'END'
https://a.example/ /?q=1 -> https://a.example/?q=1
https://a.example/ /?q=1%2B1 -> https://a.example/?q=1+1
https://a.example/ /?q=a%26b%3Dc -> https://a.example/?q=a&b=c
https://a.example/new%20page /?q=1 -> https://a.example/new%2520page?q=1
END
