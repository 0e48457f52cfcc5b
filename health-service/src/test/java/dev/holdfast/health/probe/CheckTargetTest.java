package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CheckTargetTest {

    private static final HealthCheck CHECK = HoldfastJson.jsonMapper().readValue("""
            {"path": "/health", "port": 9090, "timeout": "300ms", "fall": 2,
             "regions": {"far": {"interval": "5s", "timeout": "2s", "port": 9191}}}""", HealthCheck.class);

    @Test
    void appliesRegionOverridesOnTopOfClusterCheck() {
        CheckTarget far = target("far");
        assertThat(far.checkAddress().port()).isEqualTo(9191);
        assertThat(far.check().interval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(far.check().timeout()).isEqualTo(Duration.ofSeconds(2));
        assertThat(far.check().requestPath()).isEqualTo("/health");
        assertThat(far.check().fall()).isEqualTo(2);
        assertThat(target("near").check()).isEqualTo(CHECK);
    }

    private static CheckTarget target(String region) {
        Cluster cluster = new Cluster(
                new ClusterId("shop"),
                HttpClusterSpec.DEFAULT.with().check(CHECK).build(),
                Revision.NONE);
        return CheckTarget.of(cluster, CHECK, StoreFixtures.node("node-1", "shop", region, "a"));
    }
}
