package dev.holdfast.failover.operation;

import dev.holdfast.failover.operation.OperationDecision.AppliedTransition;
import dev.holdfast.failover.operation.OperationDecision.OperationChanged;
import dev.holdfast.failover.operation.OperationDecision.StepChanged;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.StepState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the journal entries for operations. */
public final class OperationJournal {

    /** The actor of events that no user requested directly. */
    static final String SERVICE_ACTOR = "failover-service";

    private OperationJournal() {}

    /** Returns the entry for the start of an operation, with its parameters and planned steps. */
    public static JournalEntry started(Operation operation) {
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put("operation", operation.id().toString());
        evidence.put("type", operation.type().name());
        evidence.put("parameters", operation.parameters());
        evidence.put(
                "steps",
                operation.steps().stream()
                        .map(step -> step.kind()
                                + step.node().map(node -> " " + node).orElse(""))
                        .toList());
        JournalEntry entry = JournalEntry.of(
                        EventType.OPERATION_STARTED,
                        operation.startedBy(),
                        OperationMessages.title(operation) + " started.")
                .with(evidence);
        return operation
                .node()
                .map(node -> entry.about(operation.cluster(), node))
                .orElseGet(() -> entry.about(operation.cluster()));
    }

    /** Returns the entry for an operation that was aborted by {@link OperationAbort}. */
    public static JournalEntry aborted(Operation ended) {
        JournalEntry entry = JournalEntry.of(
                        EventType.OPERATION_FAILED,
                        SERVICE_ACTOR,
                        OperationMessages.title(ended) + " is " + ended.state() + ". "
                                + ended.outcome().orElse(""))
                .with(Map.of(
                        "operation",
                        ended.id().toString(),
                        "state",
                        ended.state().name()));
        return ended.node()
                .map(node -> entry.about(ended.cluster(), node))
                .orElseGet(() -> entry.about(ended.cluster()));
    }

    /**
     * Returns the entries for the applied transitions. A step that starts or is skipped is implied by the event that
     * caused it, and gets its own entry only if there is no other.
     */
    static List<JournalEntry> entries(OperationProgress after, List<AppliedTransition> applied) {
        List<JournalEntry> majorEntries = applied.stream()
                .flatMap(transition -> majorEntry(after, transition).stream())
                .toList();
        if (!majorEntries.isEmpty() || applied.isEmpty()) {
            return majorEntries;
        }
        return List.of(minorEntry(after, applied.getFirst()));
    }

    private static Optional<JournalEntry> majorEntry(OperationProgress after, AppliedTransition applied) {
        return switch (applied) {
            case StepChanged changed ->
                switch (changed.after().state()) {
                    case SUCCEEDED -> Optional.of(ofStep(EventType.OPERATION_STEP_COMPLETED, after, changed));
                    case FAILED -> Optional.of(ofStep(EventType.OPERATION_STEP_FAILED, after, changed));
                    case PENDING, RUNNING, SKIPPED -> Optional.empty();
                };
            case OperationChanged changed ->
                typeOf(changed.after().state()).map(type -> ofOperation(type, after, changed));
        };
    }

    private static JournalEntry minorEntry(OperationProgress after, AppliedTransition applied) {
        return switch (applied) {
            case StepChanged changed
            when changed.after().state() == StepState.SKIPPED ->
                ofStep(EventType.OPERATION_STEP_COMPLETED, after, changed);
            case StepChanged changed -> ofStep(EventType.OPERATION_STEP_STARTED, after, changed);
            case OperationChanged changed -> ofOperation(EventType.OPERATION_STEP_STARTED, after, changed);
        };
    }

    private static Optional<EventType> typeOf(OperationState state) {
        return switch (state) {
            case RUNNING -> Optional.empty();
            case WAITING_FOR_OPERATOR -> Optional.of(EventType.OPERATION_WAITING_FOR_OPERATOR);
            case CANCELLING -> Optional.of(EventType.OPERATION_CANCEL_REQUESTED);
            case SUCCEEDED -> Optional.of(EventType.OPERATION_SUCCEEDED);
            case FAILED -> Optional.of(EventType.OPERATION_FAILED);
            case CANCELLED -> Optional.of(EventType.OPERATION_CANCELLED);
        };
    }

    private static JournalEntry ofStep(EventType type, OperationProgress after, StepChanged changed) {
        Operation operation = after.snapshot().operation();
        StepContext context = new StepContext(after, changed.after());
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put("operation", operation.id().toString());
        evidence.put("step", changed.after().kind());
        evidence.put("state", changed.after().state().name());
        evidence.put("reason", changed.transition().guard().description());
        evidence.put("action", changed.transition().reason());
        changed.after().startedAt().ifPresent(at -> evidence.put("startedAt", at.toString()));
        context.node().ifPresent(node -> {
            evidence.put("adminState", node.adminState().name());
            evidence.put("peersInService", context.peersInService());
        });
        String message = "%s of %s, step %s: %s"
                .formatted(
                        OperationMessages.displayName(operation.type()),
                        operation.cluster(),
                        changed.after().kind(),
                        changed.after().detail());
        return JournalEntry.of(type, actor(after, changed.transition().trigger()), message)
                .about(operation.cluster(), context.nodeId())
                .with(evidence);
    }

    private static JournalEntry ofOperation(EventType type, OperationProgress after, OperationChanged changed) {
        Operation operation = changed.after();
        Map<String, Object> evidence = new LinkedHashMap<>();
        evidence.put("operation", operation.id().toString());
        evidence.put("state", operation.state().name());
        evidence.put("reason", changed.transition().reason());
        String message = OperationMessages.title(operation) + " is " + operation.state() + ". "
                + operation.outcome().orElse("Reason: " + changed.transition().reason() + ".");
        JournalEntry entry = JournalEntry.of(
                        type, actor(after, changed.transition().trigger()), message)
                .with(evidence);
        return operation
                .node()
                .map(node -> entry.about(operation.cluster(), node))
                .orElseGet(() -> entry.about(operation.cluster()));
    }

    private static String actor(OperationProgress after, Trigger.Kind transition) {
        if (transition == Trigger.Kind.TICK) {
            return SERVICE_ACTOR;
        }
        return switch (after.snapshot().trigger()) {
            case Trigger.Cancel cancel -> cancel.operator();
            case Trigger.Confirm confirm -> confirm.operator();
            case Trigger.Tick tick -> SERVICE_ACTOR;
        };
    }
}
