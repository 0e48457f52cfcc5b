package dev.holdfast.gateway.http.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.secret.SecretFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.gateway.filter.factory.SetRequestHeaderGatewayFilterFactory;
import org.springframework.cloud.gateway.handler.predicate.HeaderRoutePredicateFactory;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.publisher.Mono;

class RouteCompilerTest {

    @TempDir
    Path directory;

    private final AtomicLong nanos = new AtomicLong();
    private RouteCompiler compiler;

    @BeforeEach
    void createCompiler() {
        compiler = new RouteCompiler(
                new RuleFactories(
                        List.of(new HeaderRoutePredicateFactory()),
                        List.of(new SetRequestHeaderGatewayFilterFactory())),
                new SecretFiles(Optional.of(directory)),
                nanos::get);
    }

    @Test
    void sendsCurrentContentOfSecretFile() throws IOException {
        Route route = route("filters: ['SetRequestHeader=Key, secret-file:key']");
        assertThatThrownBy(() -> forwardedKey(route)).isInstanceOf(ProblemException.class);

        for (String key : List.of("first", "second")) {
            Files.writeString(directory.resolve("key"), key + "\n");
            nanos.addAndGet(RouteCompiler.SECRET_FILE_TTL.toNanos() + 1);

            assertThat(forwardedKey(route)).containsExactly(key);
        }
    }

    @Test
    void neverForwardsMask() {
        assertThatThrownBy(() -> forwardedKey(route("filters: ['SetRequestHeader=Key, ***']")))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void failsRequestsThatAnUnknownPredicateValueCouldMatch() {
        Route route = route("predicates: ['Header=Key, ***']");

        assertThat(compiler.get(route).predicate())
                .accepts(MockServerWebExchange.from(
                        MockServerHttpRequest.get("/").header("Key", "any")))
                .rejects(MockServerWebExchange.from(MockServerHttpRequest.get("/")));
        assertThatThrownBy(() -> forwardedKey(route)).isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key ", "first\nsecond", "key("})
    void failsRequestsThatAPredicateWithAnInvalidFileCouldMatch(String content) throws IOException {
        Files.writeString(directory.resolve("key"), content);
        Route route = route("predicates: ['Header=Key, secret-file:key']");

        assertThat(compiler.get(route).predicate()).accepts(requestWithKey("key"));
        assertThatThrownBy(() -> forwardedKey(route)).isInstanceOf(ProblemException.class);
    }

    @Test
    void unusableFileOfFilterDoesNotWidenPredicate() throws IOException {
        Files.writeString(directory.resolve("key"), "key");
        Route route = route(
                "{predicates: ['Header=Key, secret-file:key'], filters: ['SetRequestHeader=Key, secret-file:missing']}");

        assertThat(compiler.get(route).predicate())
                .accepts(requestWithKey("key"))
                .rejects(requestWithKey("other"));
    }

    private static MockServerWebExchange requestWithKey(String key) {
        return MockServerWebExchange.from(MockServerHttpRequest.get("/").header("Key", key));
    }

    @Test
    void routesThatDifferOnlyInSecretDoNotShareCachedResponses() {
        for (String rule : List.of("filters: ['SetRequestHeader=Key, %s']", "predicates: ['Header=Key, %s']")) {
            assertThat(compiler.get(route(rule.formatted("a"))).cacheVariant())
                    .isNotEqualTo(compiler.get(route(rule.formatted("b"))).cacheVariant());
        }
    }

    private static Route route(String yaml) {
        return HoldfastJson.yamlMapper().readValue(yaml, Route.class);
    }

    private List<String> forwardedKey(Route route) {
        List<String> values = new ArrayList<>();
        compiler.get(route)
                .requestFilters()
                .getFirst()
                .filter(MockServerWebExchange.from(MockServerHttpRequest.get("/")), exchange -> {
                    values.addAll(exchange.getRequest().getHeaders().getOrEmpty("Key"));
                    return Mono.empty();
                })
                .block();
        return values;
    }
}
