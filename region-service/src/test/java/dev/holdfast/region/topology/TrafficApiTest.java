package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import dev.holdfast.region.ApiTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;

class TrafficApiTest extends ApiTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private static final String FAULT = "/api/v1/clusters/shop/fault";

    private static final String FAULT_REQUEST = """
            {"delay": "200ms", "abort": 503, "percent": 10, "for": "5m"}""";

    @BeforeEach
    void declare() {
        declareShop();
    }

    private ClusterTraffic storedTraffic() {
        return store.<ClusterTraffic>read(view -> view.traffic(SHOP).orElseThrow());
    }

    private List<EventType> lastEvents(int count) {
        return store.read(view -> view.journal(JournalFilter.ALL, Optional.empty(), count).stream()
                .map(event -> event.entry().type())
                .toList());
    }

    @Test
    void injectsReturnsAndRemovesFault() {
        assertThat(get(FAULT)).hasStatus(HttpStatus.NO_CONTENT);
        assertThat(put(FAULT, FAULT_REQUEST))
                .hasStatusOk()
                .bodyJson()
                .extractingPath("$.until")
                .isNotNull();
        Fault fault = storedTraffic().fault().orElseThrow();
        assertThat(fault.duration()).isEqualTo(Duration.ofMinutes(5));
        assertThat(fault.abort()).contains(503);
        assertThat(get(FAULT))
                .hasStatusOk()
                .bodyJson()
                .extractingPath("$.percent")
                .isEqualTo(10);
        assertThat(lastEvents(1)).containsExactly(EventType.FAULT_INJECTED);

        expectSuccess(delete(FAULT));
        assertThat(get(FAULT)).hasStatus(HttpStatus.NO_CONTENT);
        assertThat(lastEvents(1)).containsExactly(EventType.FAULT_ENDED);
        Revision before = store.<Revision>read(view -> view.revision());
        expectSuccess(delete(FAULT));
        assertThat(store.<Revision>read(view -> view.revision())).isEqualTo(before);
    }

    @Test
    void clusterDeclarationPreservesFault() {
        expectSuccess(put(FAULT, FAULT_REQUEST));
        expectSuccess(put("/api/v1/clusters/shop", "{\"drainTimeout\": \"1m\"}"));
        assertThat(storedTraffic().fault()).isPresent();
        assertThat(store.<ClusterState.ClusterSnapshot>read(
                                view -> view.clusterSnapshot(SHOP).orElseThrow())
                        .traffic())
                .contains(storedTraffic());
    }

    @Test
    void purgeRecordsItsRevision() {
        expectSuccess(call(HttpMethod.POST, "/api/v1/clusters/shop/cache/purge"));
        ClusterTraffic first = storedTraffic();
        assertThat(first.cachePurged()).isEqualTo(first.version());
        expectSuccess(call(HttpMethod.POST, "/api/v1/clusters/shop/cache/purge"));
        assertThat(storedTraffic().cachePurged().isAfter(first.cachePurged())).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"for\": \"5m\"}                                         | delay",
                "{\"abort\": 503}                                          | for",
                "{\"abort\": 503, \"for\": \"25h\"}                        | for",
                "{\"abort\": 200, \"for\": \"5m\"}                         | abort",
                "{\"delay\": \"2m\", \"for\": \"5m\"}                      | delay",
                "{\"abort\": 503, \"percent\": 0, \"for\": \"5m\"}         | percent"
            })
    void rejectsInvalidFaultAndNamesField(String fault, String field) {
        expectProblem(put(FAULT, fault), 422, "validation-failed", field);
    }

    @Test
    void requiresOperateScope() {
        for (HttpMethod method : List.of(HttpMethod.PUT, HttpMethod.DELETE)) {
            assertThat(mvc.method(method).uri(FAULT).header("Authorization", "Bearer read-token"))
                    .hasStatus(HttpStatus.FORBIDDEN);
        }
        assertThat(mvc.delete().uri(FAULT).header("Authorization", "Bearer operate-token"))
                .hasStatus(HttpStatus.NO_CONTENT);
        assertThat(mvc.post().uri("/api/v1/clusters/shop/cache/purge").header("Authorization", "Bearer operate-token"))
                .hasStatus(HttpStatus.NO_CONTENT);
    }

    @Test
    void rejectsFaultForPostgresOrUnknownCluster() {
        declareOrders();
        expectProblem(put("/api/v1/clusters/orders/fault", FAULT_REQUEST), 409, "wrong-kind-of-cluster", null);
        expectProblem(put("/api/v1/clusters/none/fault", FAULT_REQUEST), 404, "cluster-not-found", null);
    }
}
