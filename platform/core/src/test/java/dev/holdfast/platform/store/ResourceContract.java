package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.journal.JournalFilter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The store contract for resource types that services declare. */
abstract class ResourceContract extends RoutingControlContract {

    enum ItemEvent implements JournalEventType {
        ITEM_CREATED
    }

    record Item(String group, long number, String text, Revision version) {

        Item(String group, long number) {
            this(group, number, "", Revision.NONE);
        }

        Item withVersion(Revision newVersion) {
            return new Item(group, number, text, newVersion);
        }
    }

    private static final ResourceType<Item> ITEM = type("item");
    static final ResourceType<Item> CLUSTER_ITEM =
            type("cluster-item").ownedByCluster(item -> new ClusterId(item.group()));
    static final ResourceType<Item> REGION_ITEM = type("region-item").ownedByRegion(item -> new RegionId(item.group()));
    static final ResourceType<Item> CHILD =
            type("child").ownedBy(CLUSTER_ITEM, item -> List.of(item.group(), item.number()));

    private static ResourceType<Item> type(String kind) {
        return ResourceType.of(
                kind, Item.class, item -> List.of(item.group(), item.number()), Item::version, Item::withVersion);
    }

    @Test
    void resourcesAreVersionedAndPersistUntilDeleted() {
        Item created = put(ITEM, new Item("shop", 1));
        assertThat(created.version()).isEqualTo(revision());
        assertThatThrownBy(() -> put(ITEM, new Item("shop", 1))).isInstanceOf(StaleVersionException.class);

        Item updated = put(ITEM, new Item("shop", 1, "updated", created.version()));
        assertThatThrownBy(() -> put(ITEM, created)).isInstanceOf(StaleVersionException.class);
        assertThat(find(view -> view.resource(ITEM, "shop", 1))).contains(updated);
        assertThat(find(view -> view.resource(CHILD, "shop", 1))).isEmpty();

        recordAnd(change -> change.delete(ITEM, "shop", 1));
        recordAnd(change -> change.delete(ITEM, "shop", 1));
        assertThat(list(view -> view.resources(ITEM))).isEmpty();
        assertThatThrownBy(() -> put(ITEM, updated)).isInstanceOf(StaleVersionException.class);
    }

    @Test
    void resourcesAreStoredAndDeletedInBatches() {
        putTopology();
        Item first = put(CLUSTER_ITEM, new Item("shop", 1));
        Item other = put(ITEM, new Item("shop", 1));
        List<Item> batch = List.of(new Item("shop", 1, "\"updated\" \\", first.version()), new Item("shop", 2));

        recordAnd(change -> {
            assertThat(change.resources(CLUSTER_ITEM)).containsExactly(first);
            List<Item> stored = change.putResources(CLUSTER_ITEM, batch);
            assertThat(stored).extracting(Item::version).containsOnly(change.revision());
            assertThat(change.resources(CLUSTER_ITEM)).hasSize(2).isEqualTo(stored);
            change.putResources(CHILD, List.of(new Item("shop", 1), new Item("shop", 2)));
        });
        assertThatThrownBy(() -> recordAnd(change -> change.putResources(CLUSTER_ITEM, batch)))
                .isInstanceOf(StaleVersionException.class);
        assertThatThrownBy(() -> recordAnd(change -> change.putResources(REGION_ITEM, List.of(new Item("west", 1)))))
                .isInstanceOf(IllegalStateException.class);

        recordAnd(change -> change.deleteResources(List.of(CLUSTER_ITEM.id("shop", 1), ITEM.id("shop", 2))));
        assertThat(list(view -> view.resources(CHILD))).extracting(Item::number).containsExactly(2L);
        assertThat(list(view -> view.resources(ITEM))).containsExactly(other);
        recordAnd(change -> change.delete(SHOP));
        assertThat(list(view -> view.resources(CLUSTER_ITEM))).isEmpty();
    }

    @Test
    void eventsAreRecordedInBatches() {
        Revision start = record(EventType.CLUSTER_DECLARED);
        List<JournalEntry> entries = List.of(
                entry(EventType.REGION_DECLARED),
                JournalEntry.of(EventType.NODE_DECLARED, "NULL", "{a, \"b\"} \\")
                        .about(new RegionId("north"))
                        .about(SHOP, NODE_1)
                        .with(Map.of("text", "\"c\"")));

        Instant at = store.change(change -> {
            change.recordAll(entries);
            return change.now();
        });

        assertThat(revision()).isEqualTo(start.next().next());
        assertThat(eventsAfter(start)).extracting(JournalEvent::entry).isEqualTo(entries);
        assertThat(eventsAfter(start)).extracting(JournalEvent::at).containsOnly(at.truncatedTo(ChronoUnit.MICROS));
        assertThat(list(view -> view.journal(JournalFilter.ALL, Optional.empty(), Integer.MAX_VALUE)))
                .first()
                .extracting(JournalEvent::entry)
                .isEqualTo(entries.getLast());
    }

    @Test
    void healthIsReadInBatches() {
        putTopology();
        recordAnd(change -> change.put(StoreFixtures.healthy(NODE_1.value())));

        assertThat(list(view -> view.health(List.of(NODE_1, new NodeId("missing")))))
                .hasSize(1)
                .isEqualTo(list(view -> view.health()));
        assertThat(list(view -> view.health(List.of()))).isEmpty();
    }

    @Test
    void resourceWritesRequireJournalEvent() {
        Item stored = put(ITEM, new Item("shop", 1));

        assertThatThrownBy(() -> change(change -> change.put(ITEM, stored))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> change(change -> change.delete(ITEM, "shop", 1)))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void dryRunReadsItsOwnResourcesAndStoresNothing() {
        List<Item> seen = store.dryRun(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(ITEM, new Item("shop", 1));
            return change.resources(ITEM);
        });

        assertThat(seen).hasSize(1);
        assertThat(list(view -> view.resources(ITEM))).isEmpty();
    }

    @Test
    void resourcesAreOrderedAndPagedByKeyParts() {
        Item other = put(ITEM, new Item("shop-b", 1));
        Item eleven = put(ITEM, new Item("shop", 11));
        Item nine = put(ITEM, new Item("shop", 9));
        Item ten = put(ITEM, new Item("shop", 10));
        Item first = put(ITEM, new Item("a", 12));
        ResourceQuery shop = ResourceQuery.withPrefix("shop");

        assertThat(list(view -> view.resources(ITEM))).containsExactly(first, nine, ten, eleven, other);
        assertThat(list(view -> view.resources(ITEM, shop))).containsExactly(nine, ten, eleven);
        assertThat(list(view -> view.resources(ITEM, shop.lastBefore(5, "shop", 11))))
                .containsExactly(ten, nine);
        assertThat(list(view -> view.resources(ITEM, shop.lastBefore(1, "z", 1))))
                .containsExactly(eleven);
    }

    @Test
    void rejectsKeysThatWouldBeAmbiguousOrMisordered() {
        assertThatThrownBy(() -> put(ITEM, new Item("a,b", 1))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> put(ITEM, new Item("a", -1))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void resourceOwnersMustExist() {
        for (ResourceType<Item> type : List.of(CLUSTER_ITEM, REGION_ITEM, CHILD)) {
            assertThatThrownBy(() -> put(type, new Item("missing", 1))).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void deletingOwnerDeletesResourcesTransitively() {
        putTopology();
        putRegion("south", "a");
        Item unowned = put(ITEM, new Item("shop", 1));
        Item north = put(REGION_ITEM, new Item("north", 1));
        put(REGION_ITEM, new Item("south", 1));
        put(CLUSTER_ITEM, new Item("shop", 1));
        put(CHILD, new Item("shop", 1));
        Item parent = put(CLUSTER_ITEM, new Item("shop", 2));
        Item child = put(CHILD, new Item("shop", 2));
        put(CLUSTER_ITEM, parent);

        recordAnd(change -> {
            assertThat(change.resource(CHILD, "shop", 1)).isPresent();
            change.delete(CLUSTER_ITEM, "shop", 1);
            assertThat(change.resource(CHILD, "shop", 1)).isEmpty();
        });
        assertThat(list(view -> view.resources(CHILD))).containsExactly(child);

        recordAnd(change -> change.delete(SHOP));
        recordAnd(change -> change.delete(new RegionId("south")));
        assertThat(list(view -> view.resources(CLUSTER_ITEM))).isEmpty();
        assertThat(list(view -> view.resources(CHILD))).isEmpty();
        assertThat(list(view -> view.resources(REGION_ITEM))).containsExactly(north);
        assertThat(list(view -> view.resources(ITEM))).containsExactly(unowned);
    }

    @Test
    void journalStoresAndFiltersDeclaredEventTypes() {
        Revision recorded =
                store.change(change -> change.record(JournalEntry.of(ItemEvent.ITEM_CREATED, "tester", "created")));
        record(EventType.CLUSTER_DECLARED);
        JournalFilter filter = new JournalFilter(
                Set.of(ItemEvent.ITEM_CREATED),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(list(view -> view.journal(filter, Optional.empty(), 10)))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.revision()).isEqualTo(recorded);
                    assertThat(event.entry().typeName()).isEqualTo("ITEM_CREATED");
                });
    }

    private Item put(ResourceType<Item> type, Item item) {
        return store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            return change.put(type, item);
        });
    }

    private void recordAnd(Consumer<StateChange> work) {
        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED));
            work.accept(change);
        });
    }
}
