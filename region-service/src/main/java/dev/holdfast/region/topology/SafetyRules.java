package dev.holdfast.region.topology;

import dev.holdfast.api.MasterSwitchRequest;
import dev.holdfast.api.SafetyRuleDeclaration;
import dev.holdfast.api.SafetyRuleView;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRule;
import dev.holdfast.model.routing.SafetyRuleId;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.Region;
import dev.holdfast.region.declaration.MemberChanges;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.Answers;
import dev.holdfast.region.request.Documents;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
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

/** Looks at safety rules and changes them, inside a view or change of the store. */
@Component
final class SafetyRules {

    private final Documents documents;
    private final Evidence evidence;

    SafetyRules(Documents documents, Evidence evidence) {
        this.documents = documents;
        this.evidence = evidence;
    }

    /** The built-in one and all that are declared, ordered by id. */
    static List<SafetyRuleView> all(StateView view) {
        SafetyRule builtIn =
                SafetyRule.oneRegion(view.regions().stream().map(Region::id).toList());
        return Stream.concat(Stream.of(builtIn), view.safetyRules().stream())
                .map(SafetyRuleView::of)
                .sorted((one, other) -> one.id().compareTo(other.id()))
                .toList();
    }

    static SafetyRuleView view(StateView view, SafetyRuleId id) {
        return all(view).stream()
                .filter(rule -> rule.id().equals(id))
                .findFirst()
                .orElseThrow(() -> notFound(id));
    }

    /** Throws the problem when a rule counts on one of these routing controls, which are about to go. */
    static void requireUncovered(StateView view, Predicate<RoutingControlId> leaving) {
        view.safetyRules().stream()
                .filter(rule -> rule.controls().stream().anyMatch(leaving))
                .findFirst()
                .ifPresent(rule -> {
                    throw new ProblemException(
                            ProblemCode.SAFETY_RULE_NEEDS_IT,
                            "The safety rule %s covers a routing control of it; change or delete /api/v1/safety-rules/%s first."
                                    .formatted(rule.id(), rule.id()));
                });
    }

    ResponseEntity<?> declare(
            StateChange change, Preconditions preconditions, SafetyRuleId id, SafetyRuleDeclaration declared) {
        Optional<SafetyRule> present = find(change, id);
        preconditions.require("the safety rule " + id, present.map(SafetyRule::version));
        Violations violations = documents.form(declared);
        violations.throwIfAny();
        check(change, id, declared, violations);
        violations.throwIfAny();
        SafetyRule wanted = new SafetyRule(
                id,
                declared.controls(),
                declared.atLeast(),
                declared.masterSwitch(),
                declared.waitPeriod(),
                present.map(SafetyRule::version).orElse(Revision.NONE));
        SafetyRule stored = present.filter(wanted::equals).orElseGet(() -> put(change, present, wanted, ""));
        return Answers.declared(present, SafetyRuleView.of(stored), stored.version());
    }

    ResponseEntity<?> turnMasterSwitch(
            StateChange change, Preconditions preconditions, SafetyRuleId id, MasterSwitchRequest request) {
        SafetyRule rule = find(change, id).orElseThrow(() -> notFound(id));
        preconditions.require("the safety rule " + id, Optional.of(rule.version()));
        Violations violations = documents.form(request);
        if (rule.masterSwitch().isEmpty()) {
            violations.add("masterSwitch", "the safety rule " + id + " has none; declare one in the rule first");
        }
        violations.throwIfAny();
        SafetyRule wanted = rule.withMasterSwitch(request.state());
        String reason = request.reason().map(why -> ": " + why).orElse("");
        SafetyRule stored = wanted.equals(rule) ? rule : put(change, Optional.of(rule), wanted, reason);
        return Answers.declared(Optional.of(rule), SafetyRuleView.of(stored), stored.version());
    }

    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, SafetyRuleId id) {
        requireDeclared(id);
        SafetyRule rule = find(change, id).orElseThrow(() -> notFound(id));
        preconditions.require("the safety rule " + id, Optional.of(rule.version()));
        change.record(JournalEntry.of(
                        EventType.SAFETY_RULE_DELETED,
                        Caller.current().name(),
                        "The safety rule " + id + " was deleted")
                .with(documents.members(SafetyRuleDeclaration.of(rule))));
        change.delete(id);
        return Answers.deleted();
    }

    private SafetyRule put(StateChange change, Optional<SafetyRule> before, SafetyRule after, String reason) {
        Map<String, Object> changes =
                evidence.changes(before.map(SafetyRuleDeclaration::of), SafetyRuleDeclaration.of(after));
        String message = before.isEmpty()
                ? "The safety rule " + after.id() + " was declared"
                : "The safety rule " + after.id() + " was changed: " + MemberChanges.inWords(changes);
        change.record(
                JournalEntry.of(EventType.SAFETY_RULE_DECLARED, Caller.current().name(), message + reason)
                        .with(changes));
        return change.put(after);
    }

    private static void check(StateView view, SafetyRuleId id, SafetyRuleDeclaration declared, Violations violations) {
        if (id.equals(SafetyRule.ONE_REGION)) {
            violations.add("id", id + " is built in and can't be changed; take another id");
        }
        declared.id()
                .filter(given -> !given.equals(id))
                .ifPresent(given -> violations.add("id", "is " + given + ", and the path says " + id));
        Set<RoutingControlId> seen = new HashSet<>();
        for (int i = 0; i < declared.controls().size(); i++) {
            RoutingControlId control = declared.controls().get(i);
            RoutingControls.checkThere(view, control, "controls[" + i + "]", violations);
            if (!seen.add(control)) {
                violations.add("controls[" + i + "]", "is listed twice");
            }
        }
        declared.atLeast()
                .filter(least -> least > declared.controls().size())
                .ifPresent(least -> violations.add("atLeast", "is more than the rule has controls"));
        if (declared.atLeast().isEmpty()
                && declared.masterSwitch().isEmpty()
                && declared.waitPeriod().equals(Duration.ZERO)) {
            violations.add("atLeast", "is missing, and so are masterSwitch and waitPeriod; give at least one of them");
        }
    }

    private static void requireDeclared(SafetyRuleId id) {
        if (id.equals(SafetyRule.ONE_REGION)) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED, "id", id + " is built in and can't be deleted");
        }
    }

    private static Optional<SafetyRule> find(StateView view, SafetyRuleId id) {
        return view.safetyRules().stream().filter(rule -> rule.id().equals(id)).findFirst();
    }

    private static ProblemException notFound(SafetyRuleId id) {
        return new ProblemException(
                ProblemCode.SAFETY_RULE_NOT_FOUND,
                "No safety rule " + id + " is declared; GET /api/v1/safety-rules lists them.");
    }
}
