package dev.holdfast.failover.backup;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.primary.ClusterApiTestBase;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.springframework.test.web.servlet.ResultActions;

/** Base class for tests of backups and restores. Their controllers run only when the test steps them. */
public abstract class RecoveryApiTestBase extends ClusterApiTestBase {

    public static final BackupSettings BACKUPS = HoldfastJson.jsonMapper().readValue("""
            {"repository": {"directory": "/backups", "encryptionKey": "SECRET-0123456789"}}""", BackupSettings.class);

    public Controller<?> operations() {
        return TestControllers.named(controllers, "operations");
    }

    @SuppressWarnings("unchecked") // Its keys are cluster IDs.
    public Controller<ClusterId> backupReconciler() {
        return (Controller<ClusterId>) TestControllers.named(controllers, "backups");
    }

    public Controller<?> scheduler() {
        return TestControllers.named(controllers, "backup-schedules");
    }

    /** Declares backups, and waits until every server archives. The primary is a. */
    public void startWithBackups(BackupSettings settings) {
        CLUSTERS.declareBackups(db, Optional.of(settings), PostgresClusterSpec.Bootstrap.INITDB);
        reconcileUntil(() -> CLUSTERS.isFullyRecovered(db) && agents().stream().allMatch(FakeAgent::isArchiving));
    }

    public FakeBackupAgent.Repository repository() {
        return FakeBackupAgent.of(agent("a")).repository;
    }

    /** Steps the operations and the failover controller. */
    public void runUntil(BooleanSupplier condition) {
        reconcileUntil(() -> {
            operations().runOnce();
            return condition.getAsBoolean();
        });
    }

    public Operation finish(OperationId id) {
        runUntil(() -> operation(id).state().isFinal());
        return operation(id);
    }

    /** Like {@link #runUntil}, but time passes quickly, so that retry delays and limits for unreachable agents end. */
    public void fastForwardUntil(BooleanSupplier condition) {
        runUntil(() -> {
            if (!condition.getAsBoolean()) {
                skipTime(Duration.ofSeconds(4));
            }
            return condition.getAsBoolean();
        });
    }

    public static Operation operation(OperationId id) {
        return CLUSTERS.store.read(view -> view.operation(id).orElseThrow());
    }

    public static StepState stateOf(OperationId id, String step) {
        return operation(id).steps().stream()
                .filter(candidate -> candidate.id().equals(step))
                .findFirst()
                .orElseThrow()
                .state();
    }

    public List<Operation> operationsOfType(String type) {
        return CLUSTERS.store.read(view -> view.operationsOfType(type, Optional.of(db), Optional.empty(), 100));
    }

    public static OperationId accepted(ResultActions response) throws Exception {
        String location = response.andExpect(status().isAccepted())
                .andReturn()
                .getResponse()
                .getHeader("Location");
        String path = Objects.requireNonNull(location);
        return new OperationId(UUID.fromString(path.substring(path.lastIndexOf('/') + 1)));
    }

    public void cancel(OperationId id) throws Exception {
        mvc.perform(withScope("operate", post("/api/v1/operations/" + id + "/cancel")))
                .andExpect(status().isAccepted());
    }

    public ResultActions read(String path) throws Exception {
        return mvc.perform(withScope("read", get(path)));
    }
}
