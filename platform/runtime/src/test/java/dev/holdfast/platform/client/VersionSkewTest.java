package dev.holdfast.platform.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.ProcessView.ProcessState;
import dev.holdfast.api.version.Since;
import dev.holdfast.api.version.Version;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.NodeProblem;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** Tests the calls to an agent of another version. */
class VersionSkewTest {

    record Action(int timeline, @Since("0.10.0") boolean prewarm) {}

    record Command(Action action, Optional<String> required) {}

    @HttpExchange
    interface Agent {
        @PostExchange
        NodeProblem execute(@RequestBody Command command);
    }

    private static final Endpoint ADDRESS = new Endpoint("127.0.0.1", 1);
    private static final Command COMMAND = new Command(new Action(1, true), Optional.empty());
    private static final String OLD_FORM = "{\"action\":{\"timeline\":1}}";
    private static final String NEW_FORM = "{\"action\":{\"timeline\":1,\"prewarm\":true}}";

    private final List<String> sent = new ArrayList<>();
    private final HttpClients clients = new HttpClients(
            RestClient.builder().requestInterceptor((_, body, _) -> respond(body)),
            Duration.ofSeconds(1),
            Credentials.NONE);
    private final Agent agent = clients.agentClients(Agent.class, Duration.ofSeconds(1))
            .apply(new AgentAddress.OfHost(new HostId("app-1"), ADDRESS));

    private String version = "0.9.3";
    private HttpStatus status = HttpStatus.OK;
    private boolean reachable = true;

    private ClientHttpResponse respond(byte[] body) throws IOException {
        if (!reachable) {
            throw new IOException("refused");
        }
        sent.add(new String(body, UTF_8));
        String json = "{\"type\": \"LATER\", \"description\": \"has a new problem\", \"later\": {\"a\": [1]}}";
        MockClientHttpResponse response = new MockClientHttpResponse(json.getBytes(UTF_8), status);
        response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
        response.getHeaders().set(Version.HEADER, version);
        return response;
    }

    @Test
    void readsAResponseWithAnUnknownFieldAndConstant() {
        assertThat(agent.execute(COMMAND)).isEqualTo(new NodeProblem(NodeProblem.Type.UNKNOWN, "has a new problem"));
    }

    @Test
    void sendsANewFieldOnlyOnceTheAgentIsKnownToSupportIt() {
        agent.execute(COMMAND);
        version = "0.10.0-SNAPSHOT";
        agent.execute(COMMAND);
        clients.agentClients(Agent.class, Duration.ofSeconds(2))
                .apply(new AgentAddress.OfHost(new HostId("app-1"), ADDRESS))
                .execute(COMMAND);
        clients.agentClients(Agent.class, Duration.ofSeconds(1))
                .apply(new AgentAddress.OfHost(new HostId("app-1"), new Endpoint("127.0.0.1", 2)))
                .execute(COMMAND);

        assertThat(sent).containsExactly(OLD_FORM, OLD_FORM, NEW_FORM, OLD_FORM);
    }

    @Test
    void learnsOfARollbackFromTheRejection() {
        version = "1.0.0";
        agent.execute(COMMAND);
        version = "0.9.3";
        status = HttpStatus.BAD_REQUEST;
        assertThatThrownBy(() -> agent.execute(COMMAND)).isInstanceOf(RestClientException.class);
        status = HttpStatus.OK;
        agent.execute(COMMAND);

        assertThat(sent).containsExactly(OLD_FORM, NEW_FORM, OLD_FORM);
    }

    @Test
    void neverOmitsAFieldThatMustTakeEffect() {
        agent.execute(new Command(COMMAND.action(), Optional.of("yes")));

        assertThat(sent).singleElement().asString().contains("\"required\":\"yes\"");
    }

    @Test
    void listsAnAgentWithItsLastVersionAndTheOutcomeOfTheLastRequest() {
        assertThat(clients.recentAgents(ProcessView.NODE_AGENT, Instant.EPOCH)).isEmpty();

        agent.execute(COMMAND);
        assertListed(ProcessState.RUNNING);

        reachable = false;
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> agent.execute(COMMAND)).isInstanceOf(RestClientException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertListed(ProcessState.RUNNING);

        assertThatThrownBy(() -> agent.execute(COMMAND)).isInstanceOf(RestClientException.class);
        assertListed(ProcessState.UNREACHABLE);

        reachable = true;
        version = "<script>";
        agent.execute(COMMAND);
        assertListed(ProcessState.UNREACHABLE);
    }

    @Test
    void forgetsAnAgentThatIsNoLongerCalled() throws IOException {
        AtomicLong nanos = new AtomicLong();
        Peer peer = new Peer(nanos::get);
        peer.intercept(
                        new MockClientHttpRequest(HttpMethod.GET, URI.create("/")),
                        new byte[0],
                        (_, body) -> respond(body))
                .close();

        nanos.set(AgentStreamApi.MAX_DURATION.toNanos());
        assertThat(peer.describe(ProcessView.NODE_AGENT, "a", Instant.EPOCH).flatMap(ProcessView::observedAt))
                .contains(Instant.EPOCH.minus(AgentStreamApi.MAX_DURATION));
        nanos.set(Peer.OBSERVATION_LIFETIME.toNanos());
        assertThat(peer.describe(ProcessView.NODE_AGENT, "a", Instant.EPOCH)).isEmpty();
    }

    private void assertListed(ProcessState state) {
        assertThat(clients.recentAgents(ProcessView.NODE_AGENT, Instant.EPOCH))
                .extracting(ProcessView::id, ProcessView::state, ProcessView::version)
                .containsExactly(tuple("127.0.0.1:1", state, Optional.of("0.9.3")));
    }
}
