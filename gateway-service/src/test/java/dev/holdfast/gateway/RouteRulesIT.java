package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.CacheSettings;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Runs each allowed predicate and filter in a gateway, and combines them with its other features. */
class RouteRulesIT {

    @RegisterExtension
    static final SharedGateway SHARED =
            new SharedGateway("--spring.cloud.gateway.server.webflux.filter.secure-headers.frame-options=SAMEORIGIN");

    private final TestGateway gateway = SHARED.get();
    private final TestNode node = new TestNode("node-1");
    private final TestNode other = new TestNode("node-2");

    @AfterEach
    void stopNodes() {
        List.of(node, other).forEach(TestNode::close);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Path=/a/*.png, /b/**      | GET /a/x.png | A: b             | 200
            Path=/a/*.png, /b/**      | GET /b/c/d   | A: b             | 200
            Path=/a/*.png, /b/**      | GET /a/x.gif | A: b             | 404
            Path=/**/*.png            | GET /a/b/c.png | A: b           | 200
            Path=/a                   | GET /a/      | A: b             | 404
            Path=/a/{id:[0-9]{2}}     | GET /a/12    | A: b             | 200
            Path=/a/{id:[0-9]{2}}     | GET /a/1x    | A: b             | 404
            Method=PUT, DELETE        | DELETE /     | A: b             | 200
            Method=PUT, DELETE        | PROPFIND /   | A: b             | 404
            Header=X-Beta             | GET /        | x-beta: 1        | 200
            Header=X-Beta, y.+        | GET /        | X-Beta: no, yes  | 200
            Header=X-Beta, y.+        | GET /        | X-Beta: eyes     | 404
            Query=q                   | GET /?q      | A: b             | 200
            Query=q, a b              | GET /?q=a+b  | A: b             | 200
            Query=q, a b              | GET /?q=100% | A: b             | 404
            Cookie=c, v.              | GET /        | Cookie: a=1; c=v2 | 200
            Cookie=c, v.              | GET /        | Cookie: a=v2     | 404
            RemoteAddr=::1/128, 127.0.0.1 | GET /    | A: b             | 200
            RemoteAddr=10.0.0.0/8     | GET /        | X-Forwarded-For: 10.0.0.1 | 404
            Weight=g, 1               | GET /        | A: b             | 200
            Weight=g, 0               | GET /        | A: b             | 404
            """)
    void evaluatesPredicate(String predicate, String request, String header, int status) {
        declare("{predicates: ['" + predicate + "']}");
        assertThat(send(request, header)).startsWith("HTTP/1.1 " + status);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ; ", textBlock = """
            StripPrefix                          ; /t/a/b/         ; /a/b/
            StripPrefix=2                        ; /t/a?x[]=1|%2&y ; /?x[]=1|%2&y
            StripPrefix=2                        ; /t/a/b%2Fc%25?  ; /b%2Fc%25?
            PrefixPath=/v/{id}                   ; /t/a%20b        ; /v/a%20b/t/a%20b
            SetPath=/u/{id}                      ; /t/a%3Fb/c?x=1  ; /u/a%3Fb?x=1
            RewritePath=^/t/(?<r>.*), /$\\{r}/$1 ; /t/a            ; /a/a
            RewritePath=^/t/a(.*), $1            ; /t/a//b/c       ; //b/c
            AddRequestHeader=A, b                ; /t/a?x=|        ; /t/a?x=|
            """)
    void rewritesPathAndPreservesQuery(String filter, String target, String forwarded) {
        declare("{predicates: ['Path=/t/{id}/**'], filters: ['" + filter + "']}");
        assertThat(send("GET " + target)).endsWith("node-1 GET " + forwarded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AddRequestHeader=A, {id}                | A: 1                   | A                  | [1, seven]
            SetRequestHeader=A, 2                   | A: 1                   | A                  | [2]
            SetRequestHeader=A, 2                   | Connection: A          | A                  | [2]
            RemoveRequestHeader=a                   | A: 1                   | A                  | []
            RemoveRequestHeader=Forwarded           | A: 1                   | Forwarded          | []
            RemoveRequestHeader=B                   | Connection: keep-alive | Connection         | []
            AddRequestHeader=X-Forwarded-Prefix, /a | X-Forwarded-Prefix: /b | X-Forwarded-Prefix | [/a]
            MapRequestHeader=X-Forwarded-For, X-Real-IP | X-Forwarded-For: 10.0.0.1 | X-Real-IP   | [127.0.0.1]
            SetRequestHostHeader=inner:81           | A: 1                   | Host               | [inner:81]
            SetRequestHostHeader=inner:81           | A: 1                   | X-Forwarded-Host   | [shop.example]
            """)
    void changesRequestHeader(String filter, String sent, String name, String received) {
        declare("{predicates: ['Path=/{id}'], filters: ['" + filter + "']}");
        node.setBehavior(echoing(name));
        assertThat(send("GET /seven", sent)).endsWith("\r\n" + received);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'AddResponseHeader=X-Served-By, a'                        | X-Served-By     | [node-1, a]
            'AddResponseHeader=X-Served-By, a, false'                 | X-Served-By     | [node-1]
            'SetResponseHeader=A, first', 'SetResponseHeader=A, last' | A               | [first]
            'RemoveResponseHeader=X-Served-By'                        | X-Served-By     | []
            'RewriteResponseHeader=X-Served-By, node-(.), $1'         | X-Served-By     | [1]
            {name: RewriteResponseHeader, args: {name: X-Served-By, regexp: '-.', replacement: ''}} | X-Served-By | [node]
            SecureHeaders                                             | X-Frame-Options | [SAMEORIGIN]
            {name: SecureHeaders, args: {disable: [x-frame-options]}} | X-Frame-Options | []
            'RedirectTo=301, https://new.example/a, true'             | Location        | [https://new.example/a?x=1]
            'RedirectTo=301, /a', 'SetResponseHeader=A, b'            | A               | [b]
            """)
    void changesResponseHeader(String filters, String name, String values) {
        declare("{filters: [" + filters + "]}");
        assertThat(gateway.get("/?x=1").headers().allValues(name)).hasToString(values);
    }

    /** Spring Cloud Gateway 5.0.2 behaves this way, and the guide says so. */
    @Test
    void mergesSlashesAfterStrippedPrefix() {
        declare("{filters: [StripPrefix]}");
        assertThat(send("GET /a/b//c")).endsWith("GET /b/c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'RedirectTo=301, /new'                            | /a?q=1           | /new
            'RedirectTo=301, /new, true'                      | /a?q=a%26b%3D%2B | /new?q=a%26b%3D%2B
            'RedirectTo=301, /new, true'                      | /a?q=%C3%A9&r&q  | /new?q=%C3%A9&r&q
            'RedirectTo=301, /a%20b, true'                    | /                | /a%20b
            'RedirectTo=301, /new?v=2#top, true'              | /a?q=1           | /new?v=2&q=1#top
            'RedirectTo=301, https://n.example, true, true'   | /a%20b/?q=1      | https://n.example/a%20b/?q=1
            'RedirectTo=301, https://n.example/, false, true' | /a?q=1           | https://n.example/a
            StripPrefix, 'RedirectTo=301, https://n.example/docs, true, true' | /old/a | https://n.example/docs/a
            """)
    void redirectsWithPathAndQueryAsEncoded(String filters, String target, String location) {
        declare("{filters: [" + filters + "]}");
        assertThat(send("GET " + target)).startsWith("HTTP/1.1 301").contains("Location: " + location + "\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SetPath=/users/{id}", "PrefixPath=/users/{id}"})
    void rejectsEncodedSlashInPathVariable(String filter) {
        declare("{predicates: ['Path=/u/{id}'], filters: ['" + filter + "']}");

        assertThat(send("GET /u/a%2fb")).startsWith("HTTP/1.1 400");
        assertThat(node.requestCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void streamsRequestBodyThroughFilters(HttpClient.Version version) {
        declare("{filters: [StripPrefix=1]}");
        node.setBehavior((request, response) ->
                response.sendString(request.receive().aggregate().asString()));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(gateway.url("/a/b")).version(version);
        gateway.send(request);

        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofString("order");
        assertThat(gateway.send(request.POST(body)).body()).isEqualTo("order");
        assertThat(gateway.send(request.POST(HttpRequest.BodyPublishers.fromPublisher(body)))
                        .body())
                .isEqualTo("order");
    }

    @Test
    void prefersOrderThenMorePredicatesAndFallsBackToShorterPrefix() {
        declare("""
                {response: {body: root}},
                {pathPrefix: /a, predicates: [Query=x], response: {body: one}},
                {pathPrefix: /a, predicates: [Query=x, Query=y], response: {body: two}},
                {pathPrefix: /a, predicates: [Query=z], order: -1, response: {body: ordered}},
                {pathPrefix: /b, response: {body: plain}},
                {pathPrefix: /b, predicates: ['Weight=g, 1'], response: {body: weighted}},
                {pathPrefix: /b, predicates: [Query=x], response: {body: tester}}""");

        assertThat(Stream.of("/a/b", "/a?x", "/a?x&y", "/a?x&y&z", "/b", "/b?x")
                        .map(path -> gateway.get(path).body()))
                .containsExactly("root", "one", "two", "ordered", "weighted", "tester");
    }

    /** The bounds are more than six standard deviations from the mean. */
    @Test
    void splitsRequestsBetweenClustersByWeight() {
        declare("{predicates: ['Weight=g, 4']}");
        gateway.declare(
                new ClusterId("next"), TestSettings.withRoutes("{predicates: ['Weight=g, 1']}"), List.of(other));

        for (int i = 0; i < 400; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }

        assertThat(other.requestCount()).isBetween(30, 135);
    }

    @Test
    void rejectsRewrittenRequestThatCannotBeForwarded() {
        declare("""
                {pathPrefix: /dot, filters: [SetPath=/a/./b]},
                {pathPrefix: /relative, filters: ['RewritePath=^/, x']},
                {predicates: ['Path=/header/{id}'], filters: ['SetRequestHeader=A, {id}', 'SetResponseHeader=A, {id}']}""");

        assertThat(List.of("/dot", "/relative", "/header/a%07b"))
                .allSatisfy(path -> assertThat(send("GET " + path)).startsWith("HTTP/1.1 400"));
        assertThat(node.requestCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"StripPrefix=1", "RewritePath=^/app/?, /"})
    void rewritesOnlyTheLiteralSpellingOfThePrefix(String filter) {
        declare("{pathPrefix: /app/, filters: ['" + filter + "']}");

        assertThat(List.of("/app%2Fa", "//app/a", "/app;v=1/a"))
                .allSatisfy(path -> assertThat(send("GET " + path)).startsWith("HTTP/1.1 400"));
        assertThat(send("GET /app")).endsWith("GET /");
        assertThat(send("GET /%61pp/a")).endsWith("GET /a");
    }

    @Test
    void appliesRulesToHostWithUnderscore() {
        declare("{filters: [StripPrefix], cors: {allowedOrigins: ['*']}}");
        try (RawClient client = new RawClient(gateway)) {
            client.send(RawClient.lines("GET /a/b HTTP/1.1", "Host: a_b", "Origin: http://c", "Connection: close", ""));
            assertThat(client.readAll()).contains("Allow-Origin: *").endsWith("GET /b");
        }
    }

    /** An unanchored search is quadratic, which exceeds the budget long before it takes noticeable time. */
    @Test
    void boundsCostOfRegularExpressions() {
        declare("{filters: ['RewritePath=([a-z]+)[.]htm$, $1.html', 'RewriteResponseHeader=A, [a-z]+;, b']}");
        String word = "a".repeat(1000);

        assertThat(send("GET /index.htm")).endsWith("/index.html");
        assertThat(send("GET /" + word)).startsWith("HTTP/1.1 400").contains("RewritePath");
        node.setBehavior((request, response) -> response.header("A", word).sendString(Mono.just("body")));
        assertThat(send("GET /")).startsWith("HTTP/1.1 502").contains("RewriteResponseHeader");
    }

    @Test
    void invalidRulesInTheFeedAffectOnlyTheirRoute() {
        declare("{}, {predicates: [FromNewerVersion]}, {pathPrefix: /a, filters: ['SetRequestHeader=A, #{1+1}']}");

        assertThat(send("GET /a")).startsWith("HTTP/1.1 502");
        assertThat(send("GET /b")).endsWith("node-1 GET /b");
    }

    @Test
    void changesFiltersUnderLoadWithoutErrors() {
        declare("{}");
        node.setBehavior((request, response) -> {
            boolean consistent = request.uri().equals(request.requestHeaders().get("X-Prefix", "") + "/load");
            return response.status(consistent ? 200 : 409).send();
        });
        try (LoadGenerator load = new LoadGenerator(gateway, 8)) {
            for (int i = 0; i < 20; i++) {
                gateway.redeclare(TestSettings.withRoutes(
                        "{filters: [PrefixPath=/N, 'SetRequestHeader=X-Prefix, /N', 'SetResponseHeader=A, N']}"
                                .replace("N", "v" + i)));
                load.awaitResponses(20);
                assertThat(gateway.get("/load").headers().firstValue("A")).contains("v" + i);
            }
            assertThat(load.stop()).containsOnlyKeys("200");
        }
    }

    @Test
    void overridesRetriesAndFiltersOnceForAllAttempts() {
        gateway.declare(
                TestSettings.withRoutes("{filters: [StripPrefix]}, {pathPrefix: /once, retries: {maxAttempts: 1}}"),
                List.of(node, other));
        List<String> received = new CopyOnWriteArrayList<>();
        List.of(node, other)
                .forEach(each -> each.setBehavior((request, response) -> {
                    received.add(request.uri());
                    return response.status(503).send();
                }));

        gateway.get("/a/b/c");
        gateway.get("/once");

        assertThat(received).containsExactly("/b/c", "/b/c", "/once");
    }

    @Test
    void overridesTimeoutsAndFiltersErrorResponses() {
        declare("""
                {retries: {requestTimeout: 50ms}, filters: ['SetResponseHeader=A, b']},
                {pathPrefix: /stream, streamIdleTimeout: 50ms}""");
        node.setBehavior(TestNode.hanging());
        assertThat(send("GET /")).startsWith("HTTP/1.1 504").contains("A: b");

        node.setBehavior(
                (request, response) -> response.sendString(Mono.just("part").concatWith(Mono.never())));
        assertThat(send("GET /stream")).doesNotEndWith("0\r\n\r\n");
    }

    @Test
    void sendsFallbackOnlyIfNoNodeResponds() {
        declare("{fallback: {body: später}, rateLimit: {requests: 3, per: 1h}}");
        node.setBehavior(TestNode.status(503));
        assertThat(gateway.get("/").body()).isEqualTo("status 503");

        gateway.removeNode(node);
        assertThat(gateway.post("/", "unread").body()).isEqualTo("später");
        assertThat(send("HEAD /")).startsWith("HTTP/1.1 503").endsWith("\r\n\r\n");
        assertThat(gateway.get("/").statusCode()).isEqualTo(429);
    }

    @Test
    void cachesByClientUriAndRoute() {
        gateway.declare(TestSettings.withCache(TestSettings.withRoutes("""
                {}, {predicates: ['Path=/{id}', Header=X-Beta],
                     filters: [SetPath=/, 'SetRequestHeader=A, {id}', 'AddResponseHeader=B, c']}"""), CacheSettings.DEFAULT), List.of(node));
        node.setBehavior(
                (request, response) -> echoing("A").apply(request, response.header("Cache-Control", "max-age=600")));

        for (int round = 0; round < 2; round++) {
            assertThat(send("GET /x")).endsWith("[]").doesNotContain("B: c");
            assertThat(send("GET /x", "X-Beta: 1")).endsWith("[x]").containsOnlyOnce("B: c");
            assertThat(send("GET /y", "X-Beta: 1")).endsWith("[y]");
        }
        assertThat(node.requestCount()).isEqualTo(3);

        send("DELETE /x");
        send("GET /x", "X-Beta: 1");
        assertThat(node.requestCount()).isEqualTo(5);
    }

    @Test
    void appliesCorsPolicyInPlaceOfTheNode() {
        declare("""
                {predicates: [Method=PUT],
                 cors: {allowedOrigins: ['https://*.app.example'], allowedMethods: [PUT], allowCredentials: true}}""");
        node.setBehavior((request, response) ->
                response.header("Access-Control-Allow-Origin", "*").send());
        String origin = "Origin: https://a.app.example";

        assertThat(send("OPTIONS /", origin, "Access-Control-Request-Method: PUT"))
                .startsWith("HTTP/1.1 200")
                .contains("Allow-" + origin, "Allow-Methods: PUT", "Max-Age: 1800");
        assertThat(node.requestCount()).isZero();

        assertThat(send("PUT /", origin)).containsOnlyOnce("Allow-Origin").contains(origin, "Vary: Origin");
        assertThat(send("PUT /", "Origin: http://shop.example")).startsWith("HTTP/1.1 200");
        gateway.removeNode(node);
        assertThat(send("PUT /", origin)).startsWith("HTTP/1.1 503").contains("Allow-" + origin);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://other.example",
                "https://app.example",
                "https://other.example/.app.example",
                "http://shop.example:99999999999",
                "null"
            })
    void forwardsRequestFromUnlistedOriginWithoutCorsHeaders(String unlisted) {
        declare("{cors: {allowedOrigins: ['https://*.app.example'], allowCredentials: true, exposedHeaders: [A]}}");
        node.setBehavior((request, response) ->
                response.header("Access-Control-Allow-Origin", "*").send());
        String origin = "Origin: " + unlisted;

        assertThat(send("OPTIONS /", origin, "Access-Control-Request-Method: GET"))
                .startsWith("HTTP/1.1 403")
                .doesNotContain("Access-Control-Allow");
        assertThat(send("GET /", origin, "Connection: upgrade", "Upgrade: websocket"))
                .startsWith("HTTP/1.1 403");
        assertThat(node.requestCount()).isZero();
        assertThat(List.of("GET /", "POST /", "PUT /", "OPTIONS /"))
                .allSatisfy(request -> assertThat(send(request, origin))
                        .startsWith("HTTP/1.1 200")
                        .contains("Vary: Origin")
                        .doesNotContain("Access-Control-Allow", "Access-Control-Expose"));
        assertThat(node.requestCount()).isEqualTo(4);
    }

    @Test
    void leavesMethodsAndHeadersOfListedOriginToTheBrowser() {
        declare("""
            {cors: {allowedOrigins: ['https://app.example:443'], allowedMethods: [PUT, PATCH],
                    allowedHeaders: [A, B], exposedHeaders: [C, D], maxAge: 1h}}""");
        String origin = "Origin: https://app.example";

        assertThat(send("OPTIONS /", origin, "Access-Control-Request-Method: GET", "Access-Control-Request-Headers: e"))
                .startsWith("HTTP/1.1 200")
                .contains("Allow-" + origin, "Allow-Methods: PUT, PATCH\r\n", "Allow-Headers: A, B\r\n")
                .contains("Expose-Headers: C, D\r\n", "Max-Age: 3600\r\n")
                .doesNotContain("Allow-Credentials");
        assertThat(send("GET /", origin))
                .contains("Allow-" + origin, "Expose-Headers: C, D\r\n")
                .endsWith("node-1 GET /");
    }

    /** Browsers take {@code *} literally in a request with credentials. */
    @Test
    void namesRequestedMethodAndHeadersInPlaceOfWildcards() {
        declare("{cors: {allowedOrigins: ['https://*.app.example'], allowedMethods: ['*'], allowCredentials: true}}");

        assertThat(send(
                        "OPTIONS /",
                        "Origin: https://a.b.app.example",
                        "Access-Control-Request-Method: PURGE",
                        "Access-Control-Request-Headers: a,authorization"))
                .contains("Allow-Methods: PURGE\r\n", "Allow-Headers: a,authorization\r\n", "Allow-Credentials: true");
    }

    /** Covers the extended redirect features of the Gateway API: scheme, port, path and status. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {}                                         | a.test      | /old/x      | 302 | http://a.test/old/x
        {}                                         | a.test:8080 | /old/x      | 302 | http://a.test:8080/old/x
        {}                                         | a.test:80   | /old/x      | 302 | http://a.test/old/x
        {scheme: https}                            | a.test:8080 | /old/x      | 302 | https://a.test/old/x
        {scheme: https, statusCode: 301}           | a.test      | /old/x      | 301 | https://a.test/old/x
        {scheme: https, hostname: b.test}          | a.test      | /old/x      | 302 | https://b.test/old/x
        {scheme: https, port: 443}                 | a.test      | /old/x      | 302 | https://a.test/old/x
        {scheme: https, port: 8443}                | [::1]:8080  | /old/x      | 302 | https://[::1]:8443/old/x
        {scheme: https, port: 80}                  | a.test      | /old/x      | 302 | https://a.test:80/old/x
        {scheme: http}                             | a.test:8080 | /old/x      | 302 | http://a.test/old/x
        {port: 80}                                 | a.test:8080 | /old/x      | 302 | http://a.test/old/x
        {port: 8083}                               | a.test      | /old/x      | 302 | http://a.test:8083/old/x
        {port: 8083, statusCode: 303}              | [::1]       | /old/x      | 303 | http://[::1]:8083/old/x
        {port: 8083, hostname: b.test}             | a.test      | /old/x      | 302 | http://b.test:8083/old/x
        {hostname: b.test, statusCode: 307}        | a.test:8080 | /old/x      | 307 | http://b.test:8080/old/x
        {replaceFullPath: /new, statusCode: 308}   | a.test      | /old/x?q=1  | 308 | http://a.test/new?q=1
        {replaceFullPath: /a%20b, hostname: b.test} | a.test     | /old/x      | 302 | http://b.test/a%20b
        {replacePrefixMatch: /new}                 | a.test      | /old/x      | 302 | http://a.test/new/x
        {replacePrefixMatch: /new/}                | a.test      | /old/x      | 302 | http://a.test/new/x
        {replacePrefixMatch: /new}                 | a.test      | /old        | 302 | http://a.test/new
        {replacePrefixMatch: /new}                 | a.test      | /old/       | 302 | http://a.test/new/
        {replacePrefixMatch: /new}                 | a.test      | /old/a%2Fb?q=%26+^ | 302 | http://a.test/new/a%2Fb?q=%26+^
        {replacePrefixMatch: /}                    | a.test      | /old/x      | 302 | http://a.test/x
        {replacePrefixMatch: /}                    | a.test      | /old        | 302 | http://a.test/
        {replacePrefixMatch: ""}                   | a.test      | /old/x      | 302 | http://a.test/x
        {replacePrefixMatch: ""}                   | a.test      | /old?q      | 302 | http://a.test/?q
        """)
    void redirectsToPartsOfTheRequestUrl(String arguments, String host, String target, int status, String location) {
        declare("{}");
        for (String prefix : List.of("/old", "/old/")) {
            gateway.redeclare(TestSettings.withRoutes(
                    "{pathPrefix: " + prefix + ", filters: [{name: RequestRedirect, args: " + arguments + "}]}"));

            assertThat(sendTo(host, "GET " + target))
                    .startsWith("HTTP/1.1 " + status)
                    .contains("Location: " + location + "\r\n");
        }
        assertThat(node.requestCount()).isZero();
    }

    @Test
    void neverRedirectsToAnotherHostThanTheRequested() {
        declare("""
            {host: '*.a.test', pathPrefix: /old, filters: [{name: RequestRedirect, args: {replacePrefixMatch: ''}}]}""");

        assertThat(List.of("/old//b.test", "/old/\\b.test", "/old/@b.test", "/old/%0D%0ALocation:%20//b.test"))
                .allSatisfy(path -> assertThat(sendTo(
                                "w.a.test", "GET " + path, "X-Forwarded-Host: b.test", "X-Forwarded-Proto: https"))
                        .containsOnlyOnce("\nLocation: ")
                        .contains("\nLocation: http://w.a.test/"));
        assertThat(List.of("/old%2F.b.test", "/old;@b.test", "//old/b.test", "http://b.test/old"))
                .allSatisfy(target ->
                        assertThat(sendTo("w.a.test", "GET " + target)).startsWith("HTTP/1.1 400"));
        assertThat(List.of("b.test/.a.test", "b.test#.a.test", "w.a.test:1@b.test"))
                .allSatisfy(host -> assertThat(sendTo(host, "GET /old")).startsWith("HTTP/1.1 400"));
    }

    private void declare(String routes) {
        gateway.declare(TestSettings.withRoutes(routes), List.of(node));
    }

    private static TestNode.Behavior echoing(String header) {
        return (request, response) -> response.sendString(
                Mono.just(request.requestHeaders().getAll(header).toString()));
    }

    private String send(String methodAndTarget, String... headers) {
        return sendTo("shop.example", methodAndTarget, headers);
    }

    private String sendTo(String host, String methodAndTarget, String... headers) {
        try (RawClient client = new RawClient(gateway)) {
            client.send(RawClient.lines(methodAndTarget + " HTTP/1.1", "Host: " + host, "Connection: close"));
            Stream.of(headers).map(RawClient::lines).forEach(client::send);
            return client.send("\r\n").readAll();
        }
    }
}
