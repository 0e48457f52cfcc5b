package dev.holdfast.failover.drplan;

import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.backup.BackupState;
import dev.holdfast.failover.drplan.decision.Restores;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.restore.RestoreOperations;
import dev.holdfast.failover.restore.RestoreRequest;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.store.StateView;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Plans restore steps with the operations of the backup and restore features. */
@Component
final class BackupRestores implements Restores {

    @Override
    public OperationDefinition restore(StateView view, DrStep.Restore restore) {
        return RestoreOperations.define(
                view,
                new RestoreRequest(
                        restore.cluster(),
                        restore.source(),
                        restore.target(),
                        restore.node(),
                        restore.confirm(),
                        Optional.empty()));
    }

    @Override
    public OperationDefinition verify(StateView view, ClusterId cluster, RecoveryTarget target) {
        return BackupOperations.verify(view, cluster, target);
    }

    @Override
    public Optional<VerificationReport> lastVerification(StateView view, ClusterId cluster, RepositoryName repository) {
        return view.resource(BackupState.TYPE, cluster).flatMap(state -> state.lastVerificationOf(repository));
    }
}
