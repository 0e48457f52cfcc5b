package dev.holdfast.region.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.region.ApiTest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class RegionMatrixApiTest extends ApiTest {

    @Test
    void reportsDownNodesPerObserverAndRegion() {
        declareShop();
        expectSuccess(put("/api/v1/regions/us", "{\"zones\": [\"a\"]}"));
        store.heartbeat(new ObserverId("eye"), "us/a", 1);
        store.change(change -> {
            change.put(StoreFixtures.opinion("eye", "shop-1", Opinion.DOWN));
            change.put(StoreFixtures.opinion("eye", "shop-2", Opinion.UP));
            return true;
        });

        Awaitility.await()
                .untilAsserted(() -> assertThat(get("/api/v1/region-matrix"))
                        .hasStatusOk()
                        .bodyJson()
                        .extractingPath("$.reachability[?(@.observer == 'eye')].down")
                        .asArray()
                        .containsExactly(1, 0));
        store.change(change -> {
            change.deleteObserver(new ObserverId("eye"));
            return true;
        });
    }
}
