package dev.holdfast.platform.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.operation.OperationScheduler.Schedule;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import dev.holdfast.platform.store.operation.StepState;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;
import org.springframework.scheduling.support.CronExpression;

/** Steps engines and schedulers on the in-memory store. Every round takes one second of virtual time. */
class OperationEngineTest {

    private static final Duration LEASE = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final AtomicLong nanos = new AtomicLong();
    private final InMemoryClusterStateStore store =
            new InMemoryClusterStateStore(() -> Instant.EPOCH.plusNanos(nanos.get()));

    /** The results that steps report, by step ID. Other steps keep running. */
    private final Map<String, StepState> results = new HashMap<>();

    private final Map<String, OperationDefinition> children = new HashMap<>();

    /** The replica that last acted on each step, in the order of the first actions. */
    private final Map<String, String> acted = new LinkedHashMap<>();

    private final Controller<OperationId> engine = engine("one", "TEST", store);
    private long ids;

    @Test
    void runsIndependentStepsTogetherAndOthersAfterTheirDependencies() {
        OperationId id = start(plan(step("join", "left", "right"), step("left"), step("right")));
        run(1, engine);
        assertThat(acted).containsOnlyKeys("left", "right");

        succeed("left");
        assertThat(state(id, "join")).isEqualTo(StepState.PENDING);
        succeed("right");
        succeed("join");

        assertThat(acted.keySet()).containsExactly("left", "right", "join");
        assertThat(operation(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(events()).startsWith(EventType.OPERATION_STARTED).endsWith(EventType.OPERATION_SUCCEEDED);
    }

    @Test
    void rejectsCyclesUnknownDependenciesAndDuplicateIds() {
        assertThatThrownBy(() -> plan(step("x", "a"), step("a", "b"), step("b", "c"), step("c", "a")))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("cycle (a -> b -> c -> a)");
        assertThatThrownBy(() -> plan(step("a", "b"))).hasMessageContaining("a depends on the unknown step b");
        assertThatThrownBy(() -> plan(step("a"), step("a"))).hasMessageContaining("ID a is used twice");
    }

    @Test
    void onlyOperationsThatShareALockExcludeEachOther() {
        OperationId backup = start(locking("repository", step("backup")));
        start(locking("nodes", step("drain")));
        assertThatThrownBy(() -> start(locking("repository", step("again"))))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(backup.toString());

        succeed("backup");
        start(locking("repository", step("again")));
        run(1, engine);

        assertThat(acted).containsOnlyKeys("drain", "again");
    }

    @Test
    void runsOnlyRegisteredTypes() {
        OperationId id = start(plan(step("a")));
        Controller<OperationId> other = engine("other", "OTHER", store);

        run(3, other, engine);

        assertThat(other.owns(id)).isFalse();
        assertThat(acted).containsEntry("a", "one");
    }

    @Test
    void timeoutFailsTheStepAndSkipsTheRest() {
        OperationId id = start(plan(step("slow"), step("next", "slow")));
        run(30, engine);
        assertThat(state(id, "slow")).isEqualTo(StepState.RUNNING);

        run(1, engine);

        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
        assertThat(operation(id).outcome()).hasValue("Step slow failed: Timed out after 30s.");
        assertThat(state(id, "next")).isEqualTo(StepState.SKIPPED);
    }

    @Test
    void retriesWithExponentialBackoffUpToTheLimit() {
        results.put("flaky", StepState.FAILED);
        OperationId id = start(plan(step("flaky", Map.of("attempts", 4))));

        run(10, engine);

        assertThat(journal())
                .filteredOn(event -> event.entry().type() == EventType.OPERATION_STEP_FAILED)
                .extracting(event -> event.at().getEpochSecond())
                .containsExactly(0L, 1L, 3L, 7L);
        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
    }

    @Test
    void successfulRetryLetsTheOperationSucceed() {
        results.put("flaky", StepState.FAILED);
        OperationId id = start(plan(step("flaky", Map.of("attempts", 2))));
        run(1, engine);

        succeed("flaky");

        assertThat(operation(id).state()).isEqualTo(OperationState.SUCCEEDED);
    }

    @Test
    void waitsForTheApprovalOfEachStep() {
        Map<String, Object> approval = Map.of("approval", true);
        OperationId id = start(plan(step("a", approval), step("b", approval), step("next", "a", "b")));
        run(2, engine);
        assertThatThrownBy(() -> confirm(id, Optional.empty())).hasMessageContaining("2 steps are waiting");
        assertThatThrownBy(() -> confirm(id, Optional.of("next"))).isInstanceOf(ProblemException.class);

        assertThat(confirm(id, Optional.of("a")).state()).isEqualTo(OperationState.WAITING_FOR_OPERATOR);
        assertThat(confirm(id, Optional.empty()).state()).isEqualTo(OperationState.RUNNING);
        run(1, engine);

        assertThat(state(id, "next")).isEqualTo(StepState.RUNNING);
    }

    @Test
    void cancellationUndoesStartedStepsInReverseOrder() {
        Map<String, Object> undo = Map.of("undo", true);
        OperationId id = start(plan(
                step("a", undo),
                step("b", undo, "a"),
                step("gate", Map.of("approval", true), "b"),
                step("c", undo, "gate")));
        succeed("a");
        succeed("b");

        store.change(change -> Operations.cancel(change, id, "bob"));
        run(2, engine);
        assertThat(acted.keySet()).containsExactly("b", "gate", "undo-b");
        succeed("undo-b");
        assertThat(operation(id).state()).isEqualTo(OperationState.CANCELLING);
        succeed("undo-a");

        assertThat(acted.keySet()).containsExactly("b", "gate", "undo-b", "undo-a");
        assertThat(operation(id).state()).isEqualTo(OperationState.CANCELLED);
    }

    @Test
    void failureIsCompensatedOnlyAfterRunningDependentsHaveEnded() {
        OperationId id = start(plan(step("a", Map.of("undo", true)), step("broken", "a"), step("slow", "a")));
        succeed("a");
        results.put("broken", StepState.FAILED);
        run(2, engine);
        assertThat(acted).doesNotContainKey("undo-a");

        succeed("slow");
        succeed("undo-a");

        assertThat(state(id, "undo-a")).isEqualTo(StepState.SUCCEEDED);
        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
    }

    @Test
    void anotherReplicaResumesARunningStepAfterTheLeaseExpires() {
        OperationId id = start(plan(step("a")));
        Controller<OperationId> second = engine("two", "TEST", store);
        run(1, engine, second);
        run(4, second);
        assertThat(acted).containsEntry("a", "one");

        // The outage exceeds the step's timeout.
        nanos.addAndGet(TIMEOUT.toNanos());
        run(2, second, engine);
        assertThat(acted).containsEntry("a", "two");
        results.put("a", StepState.SUCCEEDED);
        run(1, engine, second);

        assertThat(operation(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(operation(id).steps().getFirst().attempts()).isEqualTo(1);
    }

    @Test
    void startsOneChildWhenItsLockIsFreeEvenAcrossATakeover() {
        start(locking("nodes", step("blocker")));
        children.put("parent", locking("nodes", step("child")));
        OperationId id = start(plan(step("parent")));
        run(3, engine);
        assertThat(childrenOf(id)).isEmpty();
        succeed("blocker");
        run(1, engine);
        assertThat(childrenOf(id)).hasSize(1);

        Controller<OperationId> second = engine("two", "TEST", store);
        run(8, second);
        results.put("child", StepState.SUCCEEDED);
        run(2, second);

        assertThat(childrenOf(id)).extracting(Operation::state).containsExactly(OperationState.SUCCEEDED);
        assertThat(operation(id).state()).isEqualTo(OperationState.SUCCEEDED);
    }

    @Test
    void failedChildFailsTheAttemptAndARetryStartsAnother() {
        children.put("parent", plan(step("child")));
        results.put("child", StepState.FAILED);
        OperationId id = start(plan(step("parent", Map.of("attempts", 2))));

        run(10, engine);

        assertThat(childrenOf(id)).hasSize(2);
        assertThat(operation(id).outcome().orElseThrow()).contains("Step parent failed", "Step child failed");
    }

    @Test
    void canceledParentWaitsForItsChildToStop() {
        children.put("parent", plan(step("child")));
        OperationId id = start(plan(step("parent")));
        run(2, engine);

        store.change(change -> Operations.cancel(change, id, "bob"));
        run(3, engine);
        assertThat(childrenOf(id)).extracting(Operation::state).containsExactly(OperationState.CANCELLING);
        assertThat(operation(id).state()).isEqualTo(OperationState.CANCELLING);
        succeed("child");
        run(1, engine);

        assertThat(operation(id).state()).isEqualTo(OperationState.CANCELLED);
    }

    @Test
    void childThatNoServiceRunsIsCanceledAndTimesOut() {
        children.put(
                "parent",
                new OperationDefinition("OTHER", plan().subject(), List.of(), Map.of(), List.of(step("child"))));
        OperationId id = start(plan(step("parent")));

        run(61, engine);

        assertThat(childrenOf(id)).extracting(Operation::state).containsExactly(OperationState.CANCELLING);
        assertThat(operation(id).state()).isEqualTo(OperationState.FAILED);
    }

    @Test
    void idleEngineQueriesTheStoreOnlyAfterAChange() {
        ClusterStateStore spy = Mockito.mock(ClusterStateStore.class, AdditionalAnswers.delegatesTo(store));
        Controller<OperationId> idle = engine("idle", "TEST", spy);

        run(60, idle);
        Mockito.verify(spy).read(Mockito.any());
        Mockito.verify(spy, Mockito.never()).change(Mockito.any());

        start(plan(step("a")));
        run(1, idle);
        assertThat(acted).containsEntry("a", "idle");
    }

    @Test
    void scheduleStartsOncePerDueTimeAcrossReplicasAndRestarts() {
        results.put("job", StepState.SUCCEEDED);
        for (int second = 0; second <= 35; second++) {
            run(1, scheduler(), engine, scheduler(), engine);
        }

        assertThat(startTimes()).containsExactly(10L, 20L, 30L);
    }

    @Test
    void scheduleWaitsForItsPreviousRunAndMergesMissedDueTimes() {
        Controller<String> scheduler = scheduler();
        run(35, scheduler, engine);
        assertThat(startTimes()).containsExactly(10L);

        results.put("job", StepState.SUCCEEDED);
        run(10, engine, scheduler);

        assertThat(startTimes()).containsExactly(10L, 35L, 40L);
    }

    @Test
    void scheduledRunWaitsForItsLocks() {
        start(locking("repository", step("restore")));
        run(13, scheduler(), engine);
        succeed("restore");

        run(1, scheduler());

        assertThat(startTimes()).containsExactly(0L, 14L);
    }

    private Controller<String> scheduler() {
        Schedule schedule = new Schedule(
                CronExpression.parse("*/10 * * * * *"),
                ZoneOffset.UTC,
                (_, _) -> Optional.of(locking("repository", step("job"))));
        return new ReconcilerRuntime(store, store, "scheduler", nanos::get, new SimpleMeterRegistry())
                .newController(
                        new ControllerOptions("schedules", 1, LEASE, SECOND),
                        new OperationScheduler(
                                new ControllerOptions("schedules", 1), store, () -> Map.of("job", schedule)));
    }

    private Controller<OperationId> engine(String holder, String type, ClusterStateStore used) {
        ReconcilerRuntime runtime = new ReconcilerRuntime(used, store, holder, nanos::get, new SimpleMeterRegistry());
        OperationHandler<String> handler = new OperationHandler<>() {
            @Override
            public OperationRules<String> observe(StateView view, StepGraph graph) {
                return TestStep::new;
            }

            @Override
            public void start(String step, Instant now) {
                acted.put(step, holder);
            }
        };
        return runtime.newController(
                new ControllerOptions("operations", 1, LEASE, SECOND),
                new OperationEngine(
                        runtime,
                        () -> store.read(StateView::revision),
                        new OperationEngine.Options(new ControllerOptions("operations", 1), "test", SECOND, LEASE),
                        Map.of(type, _ -> handler)));
    }

    private final class TestStep implements StepHandler<String> {

        private final OperationStep step;

        TestStep(OperationStep step) {
            this.step = step;
        }

        @Override
        public Duration timeout() {
            return TIMEOUT;
        }

        @Override
        public Optional<StepResult> evaluate() {
            return Optional.ofNullable(results.get(step.id())).map(state -> new StepResult(state, "Reported."));
        }

        @Override
        public Optional<String> action() {
            return Optional.of(step.id());
        }

        @Override
        public boolean requiresApproval() {
            return step.parameters().containsKey("approval");
        }

        @Override
        public int maxAttempts() {
            return ((Number) step.parameters().getOrDefault("attempts", 1)).intValue();
        }

        @Override
        public Optional<OperationStep> compensation() {
            return step.parameters().containsKey("undo") ? Optional.of(step("undo-" + step.id())) : Optional.empty();
        }

        @Override
        public Optional<Supplier<OperationDefinition>> child() {
            return Optional.ofNullable(children.get(step.id())).map(child -> () -> child);
        }
    }

    private void run(int rounds, Controller<?>... controllers) {
        for (int round = 0; round < rounds; round++) {
            Arrays.stream(controllers).forEach(Controller::runOnce);
            nanos.addAndGet(SECOND.toNanos());
        }
    }

    private void succeed(String step) {
        results.put(step, StepState.SUCCEEDED);
        run(1, engine);
    }

    private static OperationStep step(String id, String... dependsOn) {
        return step(id, Map.of(), dependsOn);
    }

    private static OperationStep step(String id, Map<String, Object> parameters, String... dependsOn) {
        return OperationStep.pending(id, "test", Optional.empty(), parameters, List.of(dependsOn));
    }

    private static OperationDefinition plan(OperationStep... steps) {
        return new OperationDefinition(
                "TEST", new OperationSubject("plan", "east", Optional.empty()), List.of(), Map.of(), List.of(steps));
    }

    private static OperationDefinition locking(String lock, OperationStep step) {
        return new OperationDefinition("TEST", plan().subject(), List.of(lock), Map.of(), List.of(step));
    }

    private OperationId start(OperationDefinition definition) {
        OperationId id = new OperationId(new UUID(0, ++ids));
        return store.change(change -> Operations.start(change, id, definition, Optional.empty(), "alice"))
                .id();
    }

    private Operation confirm(OperationId id, Optional<String> step) {
        return store.change(change -> Operations.confirm(change, id, step, "bob"));
    }

    private Operation operation(OperationId id) {
        return store.read(view -> Operations.require(view, id));
    }

    private StepState state(OperationId id, String step) {
        return new StepGraph(operation(id)).step(step).orElseThrow().state();
    }

    private List<Operation> operations() {
        return store.read(view -> view.operations(Optional.empty(), Optional.empty(), Optional.empty(), 100));
    }

    private List<Operation> childrenOf(OperationId id) {
        return operations().stream()
                .filter(other -> other.parent().equals(Optional.of(id)))
                .toList();
    }

    private List<Long> startTimes() {
        return operations().stream()
                .map(operation -> operation.startedAt().getEpochSecond())
                .sorted()
                .toList();
    }

    private List<JournalEvent> journal() {
        return store.read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 1_000))
                .reversed();
    }

    private List<EventType> events() {
        return journal().stream().map(event -> event.entry().type()).toList();
    }
}
