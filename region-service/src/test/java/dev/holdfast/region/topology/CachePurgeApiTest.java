package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.ApiTest;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;

class CachePurgeApiTest extends ApiTest {

    private static final String PURGE = "/api/v1/clusters/shop/cache/purge";

    @BeforeEach
    void declare() {
        declareShop();
    }

    private Optional<Revision> lastPurge() {
        return store.read(view ->
                view.clusterSnapshot(new ClusterId("shop")).orElseThrow().cachePurge());
    }

    @Test
    void purgeRecordsItsRevision() {
        assertThat(lastPurge()).isEmpty();
        for (int i = 0; i < 2; i++) {
            expectSuccess(call(HttpMethod.POST, PURGE));
            assertThat(lastPurge()).contains(store.<Revision>read(view -> view.revision()));
        }
    }

    @Test
    void clusterDeclarationPreservesPurge() {
        expectSuccess(call(HttpMethod.POST, PURGE));
        Revision purge = lastPurge().orElseThrow();
        expectSuccess(put("/api/v1/clusters/shop", "{\"drainTimeout\": \"1m\"}"));
        assertThat(lastPurge()).contains(purge);
    }

    @Test
    void requiresOperateScope() {
        assertThat(mvc.post().uri(PURGE).header("Authorization", "Bearer read-token"))
                .hasStatus(HttpStatus.FORBIDDEN);
        assertThat(mvc.post().uri(PURGE).header("Authorization", "Bearer operate-token"))
                .hasStatus(HttpStatus.NO_CONTENT);
    }

    @Test
    void rejectsPostgresOrUnknownCluster() {
        declareOrders();
        expectProblem(call(HttpMethod.POST, "/api/v1/clusters/orders/cache/purge"), 409, "wrong-kind-of-cluster", null);
        expectProblem(call(HttpMethod.POST, "/api/v1/clusters/none/cache/purge"), 404, "cluster-not-found", null);
    }
}
