package dev.holdfast.failover.primary;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the publication API when the service has no provider settings. */
class PublicationApiTest extends FailoverApiTestBase {

    @Test
    void showsProvidersAndTheirErrors() throws Exception {
        awaitSteady();
        publish(new Publication(
                Optional.of(new Publication.Dns(
                        DnsName.parse("example.org"),
                        Optional.of(DnsName.parse("db.example.org")),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(5))),
                Optional.of(new Publication.Kubernetes("db", Optional.of("orders"), Optional.empty(), 5432))));

        mvc.perform(withScope("read", get(path("/publication"))))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.epoch").value(1))
                .andExpect(jsonPath("$.primary").value(db + "-a:5432"))
                .andExpect(jsonPath("$.standbys[1]").value(db + "-c:5432"))
                .andExpect(jsonPath("$.providers[0].name").value("DNS zone example.org."))
                .andExpect(jsonPath("$.providers[0].state").value("UNREACHABLE"))
                .andExpect(jsonPath("$.providers[0].error")
                        .value("holdfast.failover.dns.server is not set in failover-service"))
                .andExpect(jsonPath("$.providers[1].name").value("Kubernetes namespace db"))
                .andExpect(jsonPath("$.providers[1].error")
                        .value("holdfast.failover.kubernetes.enabled is not set in failover-service"));
    }

    @Test
    void returnsNoProvidersForUnpublishedClusterAndNotFoundForMissingCluster() throws Exception {
        mvc.perform(withScope("read", get(path("/publication"))))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.providers").isEmpty());
        mvc.perform(withScope("read", get("/api/v1/clusters/nowhere/publication")))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("cluster-not-found"));
    }

    private void publish(Publication publication) {
        CLUSTERS.store.change(change -> {
            Cluster cluster = change.cluster(db).orElseThrow();
            PostgresClusterSpec base = (PostgresClusterSpec) cluster.spec();
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(db));
            return change.put(new Cluster(
                    db, base.with().publish(Optional.of(publication)).build(), cluster.version()));
        });
    }
}
