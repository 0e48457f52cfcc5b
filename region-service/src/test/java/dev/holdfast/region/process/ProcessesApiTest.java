package dev.holdfast.region.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.Version;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.Controllers;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.region.ApiTest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpMethod;

class ProcessesApiTest extends ApiTest {

    @Autowired
    private ReplicaReports reports;

    @Test
    void listsObservedAndExpectedProcesses(@Autowired Controllers controllers) {
        Controller<?> reporter = TestControllers.named(controllers, "replica-report");
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(put("/api/v1/clusters/orders", ORDERS));
        expectSuccess(
                put(
                        "/api/v1/hosts/box",
                        "{\"region\": \"eu\", \"zone\": \"a\", \"agent\": \"10.0.0.1:9500\", \"firstPort\": 20000, \"capacity\": 1}"));
        publish("owner", agent("10.0.0.2:8008", false, "8.0.0", 2), agent("10.0.9.9:8008", true, "9.0.0", 2));
        publish("former-owner", agent("10.0.0.1:8008", true, "9.0.0", 1), agent("10.0.0.2:8008", true, "8.0.0", 1));
        expectSuccess(call(HttpMethod.GET, RoutingUpdate.PATH + "?gateway=gw").header(Version.HEADER, "9.1.0"));
        reporter.stop();
        reporter.runOnce();

        ProcessesView view = HoldfastJson.jsonMapper()
                .readValue(get("/api/v1/processes").getResponse().getContentAsByteArray(), ProcessesView.class);

        assertThat(view.versions()).containsExactly(Version.CURRENT.value(), "9.0.0", "9.1.0");
        assertThat(view.processes())
                .map(process -> process.component().equals("region-service") ? process.withId("self") : process)
                .map(process -> String.join(
                        " ",
                        process.component(),
                        process.id(),
                        process.state().name(),
                        process.version().orElse("-")))
                .containsExactly(
                        "failover-service failover-service UNKNOWN -",
                        "gateway-service gw RUNNING 9.1.0",
                        "health-service health-service UNKNOWN -",
                        "host-agent box UNKNOWN -",
                        "node-agent 10.0.9.9:8008 RUNNING 9.0.0",
                        "node-agent pg-1 RUNNING 9.0.0",
                        "node-agent pg-2 UNREACHABLE 8.0.0",
                        "node-agent pg-3 UNKNOWN -",
                        "region-service self RUNNING " + Version.CURRENT);
    }

    private void publish(String replica, ProcessView... processes) {
        reports.publish(replica, new ReplicaReports.Report("test", List.of(), List.of(processes)));
    }

    private static ProcessView agent(String address, boolean reachable, String version, long second) {
        return ProcessView.observed(
                ProcessView.NODE_AGENT,
                address,
                reachable,
                Optional.of(new Version(version)),
                Instant.ofEpochSecond(second));
    }
}
