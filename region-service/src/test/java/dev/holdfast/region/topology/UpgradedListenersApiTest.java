package dev.holdfast.region.topology;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.region.ApiTest;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the handover of ports after a major upgrade. */
class UpgradedListenersApiTest extends ApiTest {

    private static final String NEXT = ORDERS.replace("pg-", "next-").replace("10.0.0.", "10.0.1.");

    @Test
    void onlyTheTargetOfAFinishedUpgradeMayDeclareTheSamePort() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(put("/api/v1/clusters/orders", ORDERS));

        redirect(false);
        expectProblem(put("/api/v1/clusters/next", NEXT), 409, "listener-taken", "listeners.readWrite");

        redirect(true);
        expectProblem(put("/api/v1/clusters/other", NEXT), 409, "listener-taken", "listeners.readWrite");
        expectSuccess(put("/api/v1/clusters/next", NEXT));
        expectSuccess(put("/api/v1/clusters/orders", ORDERS));

        expectSuccess(delete("/api/v1/clusters/next?force=true&reason=lost&confirm=next"));
        expectProblem(put("/api/v1/clusters/next", NEXT), 409, "listener-taken", "listeners.readWrite");
    }

    private void redirect(boolean permanent) {
        ClusterId id = new ClusterId("orders");
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "Upgraded")
                    .about(id));
            return change.put(change.primary(id)
                    .orElse(new ClusterPrimary(
                            id,
                            PrimaryRecord.initial(new NodeId("pg-1"), 1, SyncQuorum.NONE, change.now()),
                            Optional.empty(),
                            Revision.NONE))
                    .withRedirect(
                            Optional.of(new ListenerRedirect(new ClusterId("next"), Optional.empty(), permanent))));
        });
    }
}
