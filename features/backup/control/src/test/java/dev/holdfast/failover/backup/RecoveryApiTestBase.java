package dev.holdfast.failover.backup;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.failover.primary.FailoverApiTestBase;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.failover.primary.FakeClusters;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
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
import org.junit.jupiter.api.AfterEach;
import org.springframework.test.web.servlet.ResultActions;

/** Base class for tests of backups and restores. Their controllers run only when the test steps them. */
public abstract class RecoveryApiTestBase extends FailoverApiTestBase {

    public static final BackupSettings BACKUPS = HoldfastJson.jsonMapper().readValue("""
            {"repository": {"directory": "/backups", "encryptionKey": "SECRET-0123456789"}}""", BackupSettings.class);

    private Duration skippedTime = Duration.ZERO;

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

    /** Other test classes share the clock. */
    @AfterEach
    public void restoreClock() {
        CLUSTERS.advanceClock(skippedTime.negated());
    }

    public void skipTime(Duration time) {
        skippedTime = skippedTime.plus(time);
        CLUSTERS.advanceClock(time);
    }

    /** Declares backups, and waits until every server archives. The primary is a. */
    public void startWithBackups(BackupSettings settings) {
        CLUSTERS.declareBackups(db, Optional.of(settings), PostgresClusterSpec.Bootstrap.INITDB);
        reconcileUntil(() -> CLUSTERS.isFullyRecovered(db) && agents().stream().allMatch(FakeAgent::isArchiving));
    }

    public FakeAgent agent(String letter) {
        return CLUSTERS.agent(db, letter);
    }

    public List<FakeAgent> agents() {
        return FakeClusters.nodes(db).stream().map(CLUSTERS::agent).toList();
    }

    public FakeBackupAgent.Repository repository() {
        return FakeBackupAgent.of(agent("a")).repository;
    }

    public NodeId primary() {
        return CLUSTERS.primary(db).record().primaryState().primary();
    }

    /** Crashes a, and waits until another node has replaced it, without advancing any operation. */
    public void failOver() {
        agent("a").crash();
        CLUSTERS.setVerdict(db, agent("a").node, HealthStatus.UNHEALTHY);
        reconcileUntil(() -> !primary().equals(agent("a").node) && CLUSTERS.phase(db) == FailoverPhase.STEADY);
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

    /** Returns the names of the cluster's events that match the pattern, oldest first. */
    public List<String> events(String pattern) {
        return CLUSTERS.events(db).stream()
                .map(event -> event.entry().typeName())
                .filter(name -> name.matches(pattern))
                .toList();
    }
}
