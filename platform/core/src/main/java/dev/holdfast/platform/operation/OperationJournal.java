package dev.holdfast.platform.operation;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Builds the journal entries of operations. */
public final class OperationJournal {

    private OperationJournal() {}

    /** Returns a name such as {@code "Rolling restart"} for the type {@code ROLLING_RESTART}. */
    public static String displayName(Operation operation) {
        String name = operation.type().toLowerCase(Locale.ROOT).replace('_', ' ');
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    static JournalEntry startedEntry(Operation operation) {
        List<String> steps =
                operation.steps().stream().map(OperationJournal::name).toList();
        Map<String, Object> evidence =
                Map.of("type", operation.type(), "parameters", operation.parameters(), "steps", steps);
        String message = title(operation) + " started.";
        return entry(
                EventType.OPERATION_STARTED,
                operation,
                operation.subject().node(),
                operation.startedBy(),
                message,
                evidence);
    }

    static JournalEntry stateChanged(Operation operation, String actor) {
        record Event(EventType type, String reason) {}
        Event event = switch (operation.state()) {
            case WAITING_FOR_OPERATOR ->
                new Event(EventType.OPERATION_WAITING_FOR_OPERATOR, "the next step requires an operator");
            case CANCELLING -> new Event(EventType.OPERATION_CANCEL_REQUESTED, "cancellation was requested");
            case SUCCEEDED -> new Event(EventType.OPERATION_SUCCEEDED, "all steps completed");
            case FAILED -> new Event(EventType.OPERATION_FAILED, "a step failed");
            case CANCELLED -> new Event(EventType.OPERATION_CANCELLED, "all steps have stopped safely");
            case RUNNING -> throw new IllegalArgumentException("the event of a step explains a return to RUNNING");
        };
        String message = "%s is %s. %s"
                .formatted(
                        title(operation),
                        operation.state(),
                        operation.outcome().orElse("Reason: " + event.reason() + "."));
        Map<String, Object> evidence = Map.of("state", operation.state().name(), "reason", event.reason());
        return entry(event.type(), operation, operation.subject().node(), actor, message, evidence);
    }

    static JournalEntry stepChanged(
            Operation operation, OperationStep step, Map<String, Object> details, String actor) {
        EventType type = switch (step.state()) {
            case RUNNING -> EventType.OPERATION_STEP_STARTED;
            case SUCCEEDED, SKIPPED -> EventType.OPERATION_STEP_COMPLETED;
            case FAILED, PENDING -> EventType.OPERATION_STEP_FAILED;
        };
        Map<String, Object> evidence = new HashMap<>(details);
        evidence.put("step", step.kind());
        evidence.put("state", step.state().name());
        step.startedAt().ifPresent(at -> evidence.put("startedAt", at.toString()));
        String message = "%s of %s, step %s: %s"
                .formatted(
                        displayName(operation),
                        operation.subject().name(),
                        step.node().isPresent() ? step.kind() : step.id(),
                        step.detail());
        return entry(type, operation, step.node(), actor, message, evidence);
    }

    static JournalEntry compensating(Operation operation, OperationStep step, String actor) {
        String message = "%s is undoing step %s.".formatted(title(operation), name(step));
        return entry(EventType.OPERATION_STEP_STARTED, operation, step.node(), actor, message, Map.of());
    }

    private static String name(OperationStep step) {
        return step.node().map(node -> step.kind() + " " + node).orElse(step.id());
    }

    private static String title(Operation operation) {
        OperationSubject subject = operation.subject();
        return displayName(operation) + " of "
                + subject.node().map(node -> node + " in ").orElse("") + subject.name();
    }

    private static JournalEntry entry(
            EventType type,
            Operation operation,
            Optional<NodeId> node,
            String actor,
            String message,
            Map<String, Object> details) {
        Map<String, Object> evidence = new HashMap<>(details);
        evidence.put("operation", operation.id().toString());
        return new JournalEntry(
                type.name(), actor, Optional.empty(), operation.subject().cluster(), node, message, evidence);
    }
}
