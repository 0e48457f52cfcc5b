package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.platform.snapshot.ControlPlaneSnapshot;
import dev.holdfast.platform.snapshot.SnapshotCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The store contract for exporting and importing the state. */
abstract class ImportContract extends ResourceContract {

    @Test
    void importRestoresExportedResourcesWithTheirOwners() {
        putTopology();
        change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(CLUSTER_ITEM, new Item("shop", 1, "\"quoted\" \u00e9", Revision.NONE));
            change.put(CHILD, new Item("shop", 1));
            change.put(REGION_ITEM, new Item("north", 2));
            change.put(StoreFixtures.disabledControl("north"));
        });
        Item child = find(view -> view.resource(CHILD, "shop", 1)).orElseThrow();
        ControlPlaneSnapshot exported = store.read(ControlPlaneSnapshot::of);
        ControlPlaneSnapshot decoded =
                SnapshotCodec.decode(SnapshotCodec.encode(exported, EncryptionKeys.NONE), EncryptionKeys.NONE);
        assertThat(decoded).isEqualTo(exported);
        assertThat(decoded.resources())
                .extracting(resource -> resource.id().kind())
                .containsExactly("child", "cluster-item", "region-item");

        setUp();
        putTopology();
        change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.insertResources(decoded.resources());
        });

        assertThat(list(StateView::storedResources)).isEqualTo(exported.resources());
        assertThat(find(view -> view.resource(CHILD, "shop", 1))).contains(child);
        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED));
            change.put(CHILD, child);
            change.delete(SHOP);
        });
        assertThat(list(StateView::storedResources))
                .extracting(resource -> resource.id().kind())
                .containsExactly("region-item");
    }

    @Test
    void importOfResourceWithoutOwnerChangesNothing() {
        putTopology();
        change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(CLUSTER_ITEM, new Item("shop", 1));
        });
        List<StoredResource> resources = list(StateView::storedResources);
        setUp();
        Revision before = revision();

        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.REGION_DECLARED));
                    change.beginImport(new Revision(before.value() + 1_000));
                    change.record(entry(EventType.REGION_DECLARED));
                    change.put(StoreFixtures.region("north", "a"));
                    change.insertResources(resources);
                }))
                .isInstanceOf(IllegalStateException.class);

        assertThat(revision()).isEqualTo(before);
        assertThat(list(StateView::regions)).isEmpty();
    }

    @Test
    void importSkipsRevisionsWithoutLosingEvents() {
        Revision before = revision();
        Revision skipTo = new Revision(before.value() + 5_000_000_000L);
        change(change -> {
            change.record(entry(EventType.REGION_DECLARED));
            change.beginImport(skipTo);
            change.record(entry(EventType.REGION_DECLARED));
        });

        assertThat(revision()).isEqualTo(skipTo.next());
        assertThat(eventsAfter(before)).extracting(JournalEvent::revision).containsExactly(before.next(), revision());
        assertThat(eventsAfter(before.next()))
                .extracting(JournalEvent::revision)
                .containsExactly(revision());
        // A position in the gap belongs to the journal of another store.
        assertThat(find(view -> view.eventsAfter(new Revision(before.value() + 100), 10)))
                .isEmpty();
    }
}
