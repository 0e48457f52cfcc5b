package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SparesApiTest extends FailoverApiTestBase {

    private final ClusterId web = new ClusterId("web" + CLUSTER_COUNTER.incrementAndGet());

    @BeforeEach
    void declareSpares() {
        CLUSTERS.declareWithSpare(web.value());
    }

    @AfterEach
    void deleteSpares() {
        CLUSTERS.delete(web);
    }

    @Test
    void showsServingNodesReadySparesAndNextDecision() throws Exception {
        mvc.perform(withScope("read", get("/api/v1/clusters/" + web + "/spares")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.required").value(2))
                .andExpect(jsonPath("$.serving").value(2))
                .andExpect(jsonPath("$.shortfall").value(0))
                .andExpect(jsonPath("$.active").isEmpty())
                .andExpect(jsonPath("$.ready[0]").value(web + "-c"))
                .andExpect(jsonPath("$.next").isEmpty());

        CLUSTERS.setVerdict(web, FakeClusters.node(web, "a"), HealthStatus.UNHEALTHY);

        mvc.perform(withScope("read", get("/api/v1/clusters/" + web + "/spares")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.serving").value(1))
                .andExpect(jsonPath("$.next[0]")
                        .value(web + "-c is now active: 2 nodes are required; unhealthy, failing or out of service: ["
                                + web + "-a]"));
    }

    @Test
    void doesNotActivateSparesWhilePaused() throws Exception {
        String spares = "/api/v1/clusters/" + web + "/spares";
        mvc.perform(withScope("read", withBody("{\"reason\": \"network work\"}", post(spares + "/pause"))))
                .andExpect(status().isForbidden());
        mvc.perform(withScope("operate", withBody("{}", post(spares + "/pause"))))
                .andExpect(status().is4xxClientError());
        mvc.perform(withScope("operate", withBody("{\"reason\": \"network work\"}", post(spares + "/pause"))))
                .andExpect(status().isOk())
                .andExpect(header().exists("ETag"))
                .andExpect(jsonPath("$.paused.reason").value("network work"));
        CLUSTERS.setVerdict(web, FakeClusters.node(web, "a"), HealthStatus.UNHEALTHY);

        mvc.perform(withScope("read", get(spares)))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.paused.by").exists())
                .andExpect(jsonPath("$.next").isEmpty());
        mvc.perform(withScope("operate", post(spares + "/resume").param("dryRun", "true")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.next").isNotEmpty());
        mvc.perform(withScope("operate", post(spares + "/resume")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.paused").doesNotExist())
                .andExpect(jsonPath("$.next").isNotEmpty());
        assertThat(CLUSTERS.eventTypes(web)).containsSubsequence(EventType.FAILOVER_PAUSED, EventType.FAILOVER_RESUMED);
    }

    @Test
    void rejectsClustersOfOtherKinds() throws Exception {
        mvc.perform(withScope("read", get(path("/spares"))))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.code").value("wrong-kind-of-cluster"));
        mvc.perform(withScope("read", get("/api/v1/clusters/nowhere/spares"))).andExpect(status().isNotFound());
    }
}
