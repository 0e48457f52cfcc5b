package dev.holdfast.failover.controlplane;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The result of importing a control-plane snapshot.
 *
 * @param snapshotRevision the revision at which the snapshot was exported
 * @param revision the store's revision after the import
 * @param imported the number of imported objects by kind
 * @param kept the objects of the snapshot that the store already had, which are unchanged
 * @param blockedClusters the clusters that are not managed until an operator acknowledges their primary
 * @param warnings other imported state that an operator should review
 */
public record SnapshotImportView(
        Revision snapshotRevision,
        Instant exportedAt,
        Revision revision,
        Map<String, Integer> imported,
        List<String> kept,
        List<ClusterId> blockedClusters,
        List<String> warnings) {}
