package dev.holdfast.failover.controlplane;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The result of importing a control-plane snapshot.
 *
 * @param snapshotRevision revision at which the snapshot was exported
 * @param exportedAt time of the export
 * @param revision revision of the store after the import
 * @param imported number of imported objects, by kind
 * @param kept objects of the snapshot that the store already had. They are unchanged.
 * @param blockedClusters clusters that receive no commands or writes until their primary is acknowledged
 * @param warnings imported state to review, such as pauses and routing controls that are off
 */
public record SnapshotImportView(
        Revision snapshotRevision,
        Instant exportedAt,
        Revision revision,
        Map<String, Integer> imported,
        List<String> kept,
        List<ClusterId> blockedClusters,
        List<String> warnings) {}
