package dev.holdfast.platform.declaration;

import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import java.util.List;

/**
 * What failover-service last found about a cluster's backups. region-service derives a condition from it.
 *
 * @param settings the declaration that was checked; the record says nothing about any other
 * @param running whether each repository received WAL and had a backup
 * @param problems whole sentences
 */
public record AppliedBackups(
        ClusterId cluster, BackupSettings settings, boolean running, List<String> problems, Revision version) {

    public static final ResourceType<AppliedBackups> TYPE = ResourceType.of(
                    "applied-backups",
                    AppliedBackups.class,
                    applied -> List.of(applied.cluster()),
                    AppliedBackups::version,
                    AppliedBackups::withVersion)
            .ownedByCluster(AppliedBackups::cluster);

    public AppliedBackups {
        problems = List.copyOf(problems);
    }

    public AppliedBackups withVersion(Revision newVersion) {
        return new AppliedBackups(cluster, settings, running, problems, newVersion);
    }
}
