package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresStoreFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Counts the statements of writes, because each one is a round trip for which all other changes wait. */
class StoreRoundTripsIT {

    @Test
    void writesRowWithOneReadAndOneWrite() {
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(
                PostgresForTests.freshDatabase(),
                "spring.datasource.driver-class-name=" + SessionEndingDriver.class.getName())) {
            opened.store().change(change -> {
                change.record(entry(EventType.CLUSTER_DECLARED));
                assertThat(statementsOf(() -> change.put(region("north", "a"))))
                        .containsExactly("select", "insert", "insert");
                assertThat(statementsOf(() -> change.put(cluster("shop")))).containsExactly("select", "insert");
                assertThat(statementsOf(() -> change.putNodes(List.of(node("node-1", "shop", "north", "a")))))
                        .containsExactly("select", "insert");
                assertThat(statementsOf(() -> change.put(healthy("node-1")))).containsExactly("select", "insert");
                return true;
            });
            Cluster shop = opened.store().read(view -> view.clusters().getFirst());
            opened.store().change(change -> {
                change.record(entry(EventType.CLUSTER_DECLARED));
                assertThat(statementsOf(() -> change.put(shop))).containsExactly("select", "update");
                assertThat(statementsOf(() -> change.delete(new NodeId("node-1"))))
                        .containsExactly("delete");
                assertThat(statementsOf(() -> change.delete(shop.id()))).containsExactly("delete");
                return true;
            });
        }
    }

    /** Returns the first word of each statement that {@code work} runs. */
    private static List<String> statementsOf(Runnable work) {
        List<String> verbs = new ArrayList<>();
        ScopedValue.where(SessionEndingDriver.ENDS_SESSION, sql -> {
                    verbs.add(sql.substring(0, sql.indexOf(' ')).toLowerCase(Locale.ROOT));
                    return false;
                })
                .run(work);
        return verbs;
    }
}
