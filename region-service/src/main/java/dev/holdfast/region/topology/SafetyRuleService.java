package dev.holdfast.region.topology;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.DocumentDiff;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.safety.RoutingControlSnapshot;
import dev.holdfast.region.safety.SafetyRule;
import dev.holdfast.region.safety.SafetyRuleId;
import dev.holdfast.region.store.RegionResources;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Reads and modifies safety rules within a store transaction. */
@Component
record SafetyRuleService(DocumentProcessor documents) {

    /** Returns the built-in rule and all user-defined rules, sorted by ID. */
    static List<SafetyRuleView> list(StateView view) {
        RoutingControlSnapshot controls = RoutingControlService.snapshot(view, List.of());
        return Stream.concat(Stream.of(SafetyRule.atLeastOneRegion(controls.regions())), controls.rules().stream())
                .map(rule -> SafetyRuleView.of(rule, controls))
                .sorted((one, other) -> one.id().compareTo(other.id()))
                .toList();
    }

    static SafetyRuleView readView(StateView view, SafetyRuleId id) {
        return list(view).stream()
                .filter(rule -> rule.id().equals(id))
                .findFirst()
                .orElseThrow(() -> notFoundProblem(id));
    }

    /** Throws a {@code ProblemException} if a rule references a routing control that is about to be deleted. */
    static void requireUnreferenced(StateView view, Predicate<RoutingControlId> isBeingDeleted) {
        view.resources(RegionResources.SAFETY_RULE).stream()
                .filter(rule -> rule.controls().stream().anyMatch(isBeingDeleted))
                .findFirst()
                .ifPresent(rule -> {
                    throw new ProblemException(
                            ProblemCode.REFERENCED_BY_SAFETY_RULE,
                            ("Safety rule %s references a routing control of this resource; "
                                            + "change the rule first, or run `holdfast delete safety-rule %s`.")
                                    .formatted(rule.id(), rule.id()));
                });
    }

    ResponseEntity<SafetyRuleView> declare(
            StateChange change, Preconditions preconditions, SafetyRuleId id, SafetyRuleSpec declared) {
        if (id.equals(SafetyRule.ONE_REGION)) {
            // A client that puts back every rule that it has read also sends this one.
            SafetyRuleView builtIn = readView(change, id);
            preconditions.require("safety rule " + id, Optional.of(builtIn.version()));
            if (!builtIn.spec().equals(declared)) {
                throw builtInProblem("changed; omit it, or choose another ID");
            }
            return ResourceResponses.createdOrUpdated(Optional.of(builtIn), builtIn, builtIn.version());
        }
        Optional<SafetyRule> existing = find(change, id);
        preconditions.require("safety rule " + id, existing.map(SafetyRule::version));
        Violations violations = documents.validate(declared);
        violations.throwIfAny();
        check(change, id, declared, violations);
        violations.throwIfAny();
        SafetyRule desired = new SafetyRule(
                id,
                declared.controls(),
                declared.atLeast(),
                declared.masterSwitch(),
                declared.waitPeriod(),
                existing.map(SafetyRule::version).orElse(Revision.NONE));
        SafetyRule stored =
                existing.filter(desired::equals).orElseGet(() -> saveAndJournal(change, existing, desired, ""));
        return ResourceResponses.createdOrUpdated(existing, readView(change, id), stored.version());
    }

    ResponseEntity<SafetyRuleView> setMasterSwitch(
            StateChange change, Preconditions preconditions, SafetyRuleId id, MasterSwitchRequest request) {
        SafetyRule rule = find(change, id).orElseThrow(() -> notFoundProblem(id));
        preconditions.require("safety rule " + id, Optional.of(rule.version()));
        Violations violations = documents.validate(request);
        if (rule.masterSwitch().isEmpty()) {
            violations.add("masterSwitch", "safety rule " + id + " has no master switch; add one to the rule first");
        }
        violations.throwIfAny();
        SafetyRule desired = rule.withMasterSwitch(request.state());
        String reason = request.reason().map(why -> ": " + why).orElse("");
        SafetyRule stored = desired.equals(rule) ? rule : saveAndJournal(change, Optional.of(rule), desired, reason);
        return ResourceResponses.createdOrUpdated(Optional.of(rule), readView(change, id), stored.version());
    }

    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, SafetyRuleId id) {
        if (id.equals(SafetyRule.ONE_REGION)) {
            throw builtInProblem("deleted");
        }
        SafetyRule rule = find(change, id).orElseThrow(() -> notFoundProblem(id));
        preconditions.require("safety rule " + id, Optional.of(rule.version()));
        change.record(JournalEntry.of(
                        EventType.SAFETY_RULE_DELETED, Caller.current().name(), "Safety rule " + id + " was deleted")
                .with(documents.toFieldMap(SafetyRuleSpec.of(rule))));
        change.delete(RegionResources.SAFETY_RULE, id);
        return ResourceResponses.noContent();
    }

    private SafetyRule saveAndJournal(
            StateChange change, Optional<SafetyRule> before, SafetyRule after, String reason) {
        Map<String, Object> changes = documents.diff(before.map(SafetyRuleSpec::of), SafetyRuleSpec.of(after));
        String message = before.isEmpty()
                ? "Safety rule " + after.id() + " was created"
                : "Safety rule " + after.id() + " was updated: " + DocumentDiff.describe(changes);
        change.record(
                JournalEntry.of(EventType.SAFETY_RULE_DECLARED, Caller.current().name(), message + reason)
                        .with(changes));
        return change.put(RegionResources.SAFETY_RULE, after);
    }

    private static void check(StateView view, SafetyRuleId id, SafetyRuleSpec declared, Violations violations) {
        violations.checkId(declared.id(), id);
        RoutingControlService.DeclaredIds existing = RoutingControlService.DeclaredIds.of(view);
        Set<RoutingControlId> seen = new HashSet<>();
        for (int i = 0; i < declared.controls().size(); i++) {
            RoutingControlId control = declared.controls().get(i);
            existing.checkExists(control, "controls[" + i + "]", violations);
            if (!seen.add(control)) {
                violations.add("controls[" + i + "]", "is listed more than once");
            }
        }
        declared.atLeast()
                .filter(least -> least > declared.controls().size())
                .ifPresent(least -> violations.add(
                        "atLeast",
                        "must not exceed the number of controls, "
                                + declared.controls().size() + " (got " + least + ")"));
        if (declared.atLeast().isEmpty()
                && declared.masterSwitch().isEmpty()
                && declared.waitPeriod().equals(Duration.ZERO)) {
            violations.add("atLeast", "at least one of atLeast, masterSwitch and waitPeriod is required");
        }
    }

    private static ProblemException builtInProblem(String action) {
        return ProblemException.ofField(
                ProblemCode.VALIDATION_FAILED, "id", SafetyRule.ONE_REGION + " is built in and cannot be " + action);
    }

    private static Optional<SafetyRule> find(StateView view, SafetyRuleId id) {
        return view.resource(RegionResources.SAFETY_RULE, id);
    }

    private static ProblemException notFoundProblem(SafetyRuleId id) {
        return new ProblemException(ProblemCode.SAFETY_RULE_NOT_FOUND, "Safety rule " + id + " does not exist.");
    }
}
