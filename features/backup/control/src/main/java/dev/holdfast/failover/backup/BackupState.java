package dev.holdfast.failover.backup;

import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * What the store knows about a cluster's backups. The backups themselves are listed from the repository, so that they
 * outlive the store.
 *
 * @param degraded whether the journal's last word is that the backups have problems
 * @param lastVerification in the first repository
 */
@RecordBuilder
public record BackupState(
        ClusterId cluster,
        boolean degraded,
        Optional<VerificationReport> lastVerification,
        Optional<VerificationReport> lastSecondVerification,
        Revision version)
        implements BackupStateBuilder.With {

    public static final ResourceType<BackupState> TYPE = ResourceType.of(
                    "backup-state",
                    BackupState.class,
                    state -> List.of(state.cluster()),
                    BackupState::version,
                    BackupState::withVersion)
            .ownedByCluster(BackupState::cluster);

    static BackupState of(StateView view, ClusterId cluster) {
        return view.resource(TYPE, cluster)
                .orElse(new BackupState(cluster, false, Optional.empty(), Optional.empty(), Revision.NONE));
    }

    public Optional<VerificationReport> lastVerificationOf(RepositoryName repository) {
        return repository == RepositoryName.FIRST ? lastVerification : lastSecondVerification;
    }

    BackupState withVerification(RepositoryName repository, VerificationReport report) {
        return repository == RepositoryName.FIRST
                ? withLastVerification(Optional.of(report))
                : withLastSecondVerification(Optional.of(report));
    }
}
