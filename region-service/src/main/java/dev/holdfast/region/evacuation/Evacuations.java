package dev.holdfast.region.evacuation;

import dev.holdfast.api.DeploymentActionRequest;
import dev.holdfast.api.EvacuationRequest;
import dev.holdfast.api.EvacuationView;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.evacuation.Evacuation;
import dev.holdfast.model.evacuation.EvacuationId;
import dev.holdfast.model.evacuation.EvacuationPlan;
import dev.holdfast.model.evacuation.Impact;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.evacuation.plan.EvacuationAction;
import dev.holdfast.region.request.Documents;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.topology.RegionTopology;
import dev.holdfast.region.topology.RoutingControls;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Looks at evacuations and changes them, inside a view or change of the store. */
@Component
final class Evacuations {

    private static final int ALL = 100;

    private final Documents documents;

    Evacuations(Documents documents) {
        this.documents = documents;
    }

    static Evacuation require(StateView view, EvacuationId id) {
        return view.evacuations().stream()
                .filter(evacuation -> evacuation.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.EVACUATION_NOT_FOUND,
                        "There is no evacuation " + id + "; GET /api/v1/evacuations lists them."));
    }

    /** One that is about to begin, with the next number of its region. */
    static Evacuation first(
            StateView view,
            RegionId region,
            Evacuation.Cause cause,
            EvacuationPlan plan,
            Impact impact,
            String by,
            String reason) {
        long before = view.evacuations().stream()
                .filter(evacuation -> evacuation.region().equals(region))
                .mapToLong(Evacuation::number)
                .max()
                .orElse(0);
        return new Evacuation(
                region,
                before + 1,
                cause,
                plan,
                Evacuation.Phase.MOVING_PRIMARIES,
                0,
                view.now(),
                Optional.empty(),
                Set.of(),
                false,
                "it begins",
                impact,
                by,
                Optional.of(reason).filter(why -> !why.isBlank()),
                view.now(),
                Optional.empty(),
                Revision.NONE);
    }

    static Map<String, Object> facts(Evacuation evacuation) {
        Impact impact = evacuation.impact();
        Map<String, Object> facts = new HashMap<>(Map.of(
                "evacuation", evacuation.id().value(),
                "phase", evacuation.phase().name(),
                "moved", evacuation.moved(),
                "overloaded", impact.overloaded(),
                "withoutRedundancy", impact.withoutRedundancy()));
        impact.share().ifPresent(share -> {
            facts.put("requestsPerSecond", Math.round(impact.requestsPerSecond()));
            facts.put("share", share);
        });
        return facts;
    }

    static Evacuation put(StateChange change, Evacuation next, String by, String what) {
        EventType type = next.hasEnded() ? EventType.EVACUATION_ENDED : EventType.EVACUATION_CHANGED;
        change.record(JournalEntry.of(type, by, next.id() + ": " + what)
                .about(next.region())
                .with(facts(next)));
        return change.put(next);
    }

    /** @param impact of the loss of the region, as things are now */
    ResponseEntity<?> begin(StateChange change, RegionId region, EvacuationRequest request, Impact impact) {
        if (change.region(region).isEmpty()) {
            throw RegionTopology.notDeclared(region);
        }
        EvacuationPlan plan = request.plan().orElse(EvacuationPlan.DEFAULT);
        Violations violations = documents.form(request);
        checkStages(plan.stages(), violations);
        violations.throwIfAny();
        change.evacuations().stream()
                .filter(running -> !running.hasEnded())
                .findFirst()
                .ifPresent(Evacuations::refuseASecond);
        String caller = Caller.current().name();
        Evacuation begun = first(
                change,
                region,
                Evacuation.Cause.ORDERED,
                plan,
                impact,
                caller,
                request.reason().orElse(""));
        change.record(JournalEntry.of(
                        EventType.EVACUATION_STARTED,
                        caller,
                        caller + " has region " + region + " evacuated"
                                + request.reason().map(why -> ": " + why).orElse("") + ". " + impact.inWords())
                .about(region)
                .with(facts(begun)));
        return answer(change.put(begun));
    }

    private static void refuseASecond(Evacuation running) {
        throw new ProblemException(
                ProblemCode.EVACUATION_IN_PROGRESS,
                "%s is %s, and one region is evacuated at a time; bring it back first with POST /api/v1/evacuations/%s/return."
                        .formatted(running.id(), running.phase(), running.id()));
    }

    private static void checkStages(List<Integer> stages, Violations violations) {
        for (int i = 1; i < stages.size(); i++) {
            if (stages.get(i) <= stages.get(i - 1)) {
                violations.add("plan.stages[" + i + "]", "must be more than the one before it");
            }
        }
        if (!stages.isEmpty() && stages.getLast() != ALL) {
            violations.add("plan.stages[" + (stages.size() - 1) + "]", "must be 100, as all traffic leaves in the end");
        }
    }

    ResponseEntity<?> act(
            StateChange change,
            Preconditions preconditions,
            EvacuationId id,
            EvacuationAction action,
            DeploymentActionRequest request) {
        Evacuation evacuation = require(change, id);
        preconditions.require("the evacuation " + id, Optional.of(evacuation.version()));
        documents.form(request).throwIfAny();
        String caller = Caller.current().name();
        String verb = action.name().toLowerCase(Locale.ROOT);
        String why = caller + " wanted to " + verb + " it"
                + request.reason().map(reason -> ": " + reason).orElse("");
        Evacuation next = action.apply(evacuation, why, change.now())
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.EVACUATION_NOT_IN_STATE,
                        "%s is %s, which doesn't allow to %s it.".formatted(id, evacuation.phase(), verb)));
        if (next.equals(evacuation)) {
            return answer(evacuation);
        }
        if (action == EvacuationAction.ABORT && evacuation.moved() > 0) {
            RoutingControls.turn(change, evacuation.region(), ControlSetting.on(ALL), caller, why)
                    .ifPresent(objection -> {
                        throw new ProblemException(ProblemCode.SAFETY_RULE_BROKEN, objection);
                    });
        }
        return answer(put(change, next, caller, why));
    }

    /** Long work goes on after the answer; where it stands is told at the place that the answer names. */
    private static ResponseEntity<?> answer(Evacuation evacuation) {
        return ResponseEntity.accepted()
                .header("Location", "/api/v1/evacuations/" + evacuation.id())
                .eTag(VersionTag.of(evacuation.version()))
                .body(EvacuationView.of(evacuation));
    }
}
