package dev.holdfast.platform.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.NodesApi;
import dev.holdfast.api.access.RequiredScope;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.replication.PrimariesApi;
import dev.holdfast.api.replication.ReplicationApi;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.service.annotation.HttpExchange;

class HttpClientsTest {

    static Stream<Arguments> interfaces() {
        return Stream.of(
                Arguments.of(NodesApi.class, Scope.SERVICE),
                Arguments.of(NodeProbeApi.class, Scope.SERVICE),
                Arguments.of(PrimariesApi.class, Scope.SERVICE),
                Arguments.of(ReplicationApi.class, Scope.SERVICE),
                Arguments.of(GatewayApi.class, Scope.GATEWAY_STATS),
                Arguments.of(AgentApi.class, Scope.NODE_CONTROL),
                Arguments.of(AgentStreamApi.class, Scope.NODE_CONTROL),
                Arguments.of(HostApi.class, Scope.HOST_CONTROL));
    }

    @ParameterizedTest
    @MethodSource("interfaces")
    void selectsTokenWhoseScopeAllowsEveryCall(Class<?> api, Scope scope) {
        assertThat(HttpClients.tokenFor(api, "secret"))
                .isEqualTo(scope == Scope.SERVICE ? "secret" : scope.deriveToken("secret"));
        String prefix =
                Objects.requireNonNull(api.getAnnotation(HttpExchange.class)).value();
        List<HttpExchange> calls = Stream.of(api.getMethods())
                .map((Method method) -> AnnotatedElementUtils.findMergedAnnotation(method, HttpExchange.class))
                .filter(Objects::nonNull)
                .toList();
        assertThat(calls)
                .isNotEmpty()
                .allMatch(call ->
                        RequiredScope.isSatisfied(call.method(), prefix + call.value(), List.of(scope.authority())));
    }

    /** deploy/generate-secrets and the Helm chart derive the same value. */
    @Test
    void sendsDerivedTokenToHostAgent() {
        RestClient.Builder builder = RestClient.builder().requestInterceptor((request, _, _) -> {
            throw new IOException(request.getHeaders().getFirst("Authorization"));
        });
        HostApi host = new HttpClients(
                        builder, Duration.ofSeconds(1), new Credentials(() -> Optional.of("secret"), Optional.empty()))
                .newClient(HostApi.class, URI.create("http://127.0.0.1:1"), Duration.ofSeconds(1));
        assertThatThrownBy(host::instances)
                .hasRootCauseMessage("Bearer 5ebc5ca0de6b5fd9094446a34df9221676bfdd83bd4d143cb47d16771a81b440");
    }
}
