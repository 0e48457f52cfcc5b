package dev.holdfast.platform.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.NodesApi;
import dev.holdfast.api.access.RequiredScope;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.replication.PrimariesApi;
import dev.holdfast.api.replication.ReplicationApi;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.RestClient;
import org.springframework.web.service.annotation.HttpExchange;

class HttpClientsTest {

    private static final AgentAddress HOST = new AgentAddress.OfHost(new HostId("app-1"), new Endpoint("127.0.0.1", 1));
    private static final NodeId INSTANCE = new NodeId("shop-1");
    private static final String OWN_TOKEN = "4e9f0e23419fac8300ee0d87ab259d9f8bdbc68c056c6814e318205837afcf64";
    private static final String SHARED_TOKEN = "5ebc5ca0de6b5fd9094446a34df9221676bfdd83bd4d143cb47d16771a81b440";

    private final List<String> sent = new ArrayList<>();
    private String accepted = "";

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
    void scopeAllowsEveryCall(Class<?> api, Scope scope) {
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

    @Test
    void sendsTheServiceTokenOnlyToControlServices() {
        assertThat(HttpClients.tokenFor(NodesApi.class, "secret")).isEqualTo("secret");
        assertThat(HttpClients.tokenFor(GatewayApi.class, "secret"))
                .isEqualTo(Scope.GATEWAY_STATS.deriveToken("secret"));
    }

    /** deploy/generate-secrets derives the same value. */
    @Test
    void namesTheAgentAndSendsOnlyItsOwnToken() {
        HostApi host = hostClient(SharedTokenAgents.NONE);
        accepted = SHARED_TOKEN;

        assertThatThrownBy(() -> host.terminate(INSTANCE)).hasMessageContaining("401");
        assertThat(sent).containsExactly("app-1 " + OWN_TOKEN);
    }

    @Test
    void followsAnUpgradedAgentFromTheSharedTokenToItsOwn() {
        HostApi host = hostClient(HOST::equals);

        for (String token : List.of(SHARED_TOKEN, SHARED_TOKEN, OWN_TOKEN, OWN_TOKEN)) {
            accepted = token;
            host.terminate(INSTANCE);
        }

        assertThat(sent)
                .map(request -> request.endsWith(OWN_TOKEN) ? "own" : "shared")
                .containsExactly("own", "shared", "shared", "shared", "own", "own");
    }

    private HostApi hostClient(SharedTokenAgents shared) {
        RestClient.Builder builder = RestClient.builder().requestInterceptor((request, _, _) -> {
            String token = String.valueOf(request.getHeaders().getFirst("Authorization"))
                    .replace("Bearer ", "");
            sent.add(request.getHeaders().getFirst(AgentAddress.HOST_HEADER) + " " + token);
            return new MockClientHttpResponse(new byte[0], token.equals(accepted) ? 204 : 401);
        });
        Credentials credentials = new Credentials(() -> Optional.of("secret"), Optional.empty(), shared);
        return new HttpClients(builder, Duration.ofSeconds(1), credentials)
                .agentClients(HostApi.class, Duration.ofSeconds(1))
                .apply(HOST);
    }
}
