package dev.holdfast.failover.drplan.decision;

import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.store.StateView;
import java.util.Optional;

/** Plans the child operations of restore steps. Pure; rejections are thrown as {@link ProblemException}. */
public interface Restores {

    OperationDefinition restore(StateView view, DrStep.Restore restore);

    /** Plans a restore into an isolated scratch instance. */
    OperationDefinition verify(StateView view, ClusterId cluster, RecoveryTarget target);

    Optional<VerificationReport> lastVerification(StateView view, ClusterId cluster, RepositoryName repository);
}
