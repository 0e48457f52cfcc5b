package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.artifact.FileServer;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceReport.State;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/** Tests a host agent through the API that region-service uses. */
class HostAgentIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final NodeId ID = new NodeId("shop-1");

    @TempDir
    private Path directory;

    private FileServer files;

    private ConfigurableApplicationContext context;

    @BeforeEach
    void start() throws IOException {
        files = new FileServer();
        context = run("--holdfast.agent.host=host-1");
    }

    @AfterEach
    void stop() {
        context.close();
        files.close();
    }

    private ConfigurableApplicationContext run(String... settings) {
        return SpringApplication.run(
                NodeAgentApplication.class,
                Stream.concat(
                                Stream.of(
                                        "--server.port=0",
                                        "--server.address=127.0.0.1",
                                        "--logging.structured.format.console=",
                                        "--holdfast.agent.state-directory=" + directory,
                                        "--holdfast.access.tokens[0].name=region-service",
                                        "--holdfast.access.tokens[0].sha256=" + TokenDirectory.sha256("service-token"),
                                        "--holdfast.access.tokens[0].scopes=host-control",
                                        "--holdfast.access.tokens[1].name=otto",
                                        "--holdfast.access.tokens[1].sha256=" + TokenDirectory.sha256("admin-token"),
                                        "--holdfast.access.tokens[1].scopes=admin"),
                                Stream.of(settings))
                        .toArray(String[]::new));
    }

    private RestClient client(String token, String host) {
        return RestClient.builder()
                .baseUrl("http://127.0.0.1:" + context.getEnvironment().getRequiredProperty("local.server.port"))
                .defaultHeader("Authorization", "Bearer " + token)
                .defaultHeader(AgentAddress.HOST_HEADER, host)
                .configureMessageConverters(converters -> converters
                        .registerDefaults()
                        .withJsonConverter(new JacksonJsonHttpMessageConverter(
                                HoldfastJson.writingSecrets(HoldfastJson.jsonMapper(), Secret::reveal))))
                .build();
    }

    private HostApi api(String token, String host) {
        return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(client(token, host)))
                .build()
                .createClient(HostApi.class);
    }

    private InstanceSpec spec(Map<String, Secret> environment) {
        return new InstanceSpec(
                files.serve("/shop.sh", "echo ready\nexec sleep 1000\n"),
                List.of("sh", "{artifact}"),
                environment,
                FreePort.find(),
                new RegionId("eu"),
                Optional.empty(),
                Optional.empty(),
                Duration.ofSeconds(30));
    }

    private static void assertRejected(ProblemCode code, Callable<?> request) {
        assertThatThrownBy(request::call).isInstanceOfSatisfying(HttpClientErrorException.class, rejection -> {
            assertThat(rejection.getStatusCode().value()).isEqualTo(code.status());
            assertThat(rejection.getResponseBodyAsString()).contains('"' + code.code() + '"');
        });
    }

    @Test
    void runsInstancesWithoutPostgresBeans() {
        HostApi api = api("service-token", "host-1");

        assertThat(api.run(ID, spec(Map.of())).id()).isEqualTo(ID);

        Awaitility.await().atMost(TIMEOUT).until(() -> api.output(ID, 10).equals(List.of("ready")));
        assertThat(api.instances())
                .singleElement()
                .extracting(InstanceReport::state)
                .isEqualTo(State.RUNNING);
        assertThat(client("admin-token", "host-1")
                        .get()
                        .uri("/actuator/prometheus")
                        .retrieve()
                        .body(String.class))
                .contains(
                        "holdfast_agent_instances{state=\"running\"} 1.0",
                        "holdfast_agent_instance_restarts_total 0.0");
        assertThat(context.getBeanNamesForType(PostgresEngine.class)).isEmpty();
        assertThat(api.instances().getFirst().port().map(InstanceReport.Port::state))
                .contains(PortState.NOT_LISTENING);

        api.restart(ID, 0);
        Awaitility.await().atMost(TIMEOUT).until(() -> api.output(ID, 10).equals(List.of("ready", "ready")));

        Awaitility.await().atMost(TIMEOUT).until(() -> api.terminate(ID).state() == State.TERMINATED);
    }

    @Test
    void acceptsOnlyServiceRequestsForThisHost() {
        InstanceSpec spec = spec(Map.of());

        assertRejected(ProblemCode.FORBIDDEN, () -> api("admin-token", "host-1").run(ID, spec));
        assertRejected(ProblemCode.FORBIDDEN, () -> api("admin-token", "host-1").terminate(ID));
        assertRejected(
                ProblemCode.WRONG_HOST, () -> api("service-token", "host-2").run(ID, spec));
        assertRejected(
                ProblemCode.WRONG_HOST, () -> api("service-token", "host-2").instances());

        assertThat(api("admin-token", "host-1").instances()).isEmpty();
    }

    @Test
    void rejectsInvalidRequests() {
        HostApi api = api("service-token", "host-1");

        assertRejected(ProblemCode.VALIDATION_FAILED, () -> api.run(ID, spec(Map.of("shop.url", Secret.of("a")))));
        assertRejected(ProblemCode.VALIDATION_FAILED, () -> api.output(ID, 1001));

        assertThat(api.instances()).isEmpty();
    }

    @Test
    void failsToStartWithoutHostOrCluster() {
        assertThatThrownBy(() -> run().close()).rootCause().hasMessageContaining("holdfast.agent.host");
    }
}
