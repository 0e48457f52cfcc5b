package dev.holdfast.region.evacuation;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.evacuation.decision.EvacuationCommand;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationId;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import dev.holdfast.region.request.DeploymentActionRequest;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.topology.RegionService;
import dev.holdfast.region.topology.RoutingControlService;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Reads and modifies evacuations within a store transaction. */
@Component
record EvacuationService(DocumentProcessor documents) {

    static Evacuation require(StateView view, EvacuationId id) {
        return RegionResources.evacuations(view).stream()
                .filter(evacuation -> evacuation.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.EVACUATION_NOT_FOUND, "Evacuation " + id + " does not exist."));
    }

    /** Creates an evacuation in its initial phase, with the next number for its region. */
    static Evacuation newEvacuation(
            StateView view,
            RegionId region,
            Evacuation.Cause cause,
            EvacuationPlan plan,
            EvacuationImpact impact,
            String actor,
            String reason) {
        long before = RegionResources.evacuations(view).stream()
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
                "starting",
                impact,
                actor,
                Optional.of(reason).filter(why -> !why.isBlank()),
                view.now(),
                Optional.empty(),
                Revision.NONE);
    }

    static Map<String, Object> eventDetails(Evacuation evacuation) {
        EvacuationImpact impact = evacuation.impact();
        Map<String, Object> eventDetails = new HashMap<>(Map.of(
                "evacuation", evacuation.id().value(),
                "phase", evacuation.phase().name(),
                "moved", evacuation.movedPercent(),
                "overloaded", impact.overloaded(),
                "withoutRedundancy", impact.withoutRedundancy()));
        impact.share().ifPresent(share -> {
            eventDetails.put("requestsPerSecond", Math.round(impact.requestsPerSecond()));
            eventDetails.put("share", share);
        });
        return eventDetails;
    }

    static Evacuation saveAndJournal(StateChange change, Evacuation next, String actor, String message) {
        EventType type = next.hasEnded() ? EventType.EVACUATION_ENDED : EventType.EVACUATION_CHANGED;
        change.record(JournalEntry.of(type, actor, next.id() + ": " + message)
                .about(next.region())
                .with(eventDetails(next)));
        return change.put(RegionResources.EVACUATION, next);
    }

    /** @param impact the current estimate of the impact of losing the region */
    ResponseEntity<EvacuationView> start(
            StateChange change, RegionId region, EvacuationRequest request, EvacuationImpact impact) {
        if (change.region(region).isEmpty()) {
            throw RegionService.notFoundProblem(region);
        }
        EvacuationPlan plan = request.plan().orElse(EvacuationPlan.DEFAULT);
        Violations violations = documents.validate(request);
        checkStages(plan.stages(), violations);
        violations.throwIfAny();
        RegionResources.evacuations(change).stream()
                .filter(running -> !running.hasEnded())
                .findFirst()
                .ifPresent(EvacuationService::rejectConcurrentEvacuation);
        String caller = Caller.current().name();
        String reason = request.reason().orElse("");
        Evacuation started = newEvacuation(change, region, Evacuation.Cause.MANUAL, plan, impact, caller, reason);
        String message = caller + " started an evacuation of region " + region
                + request.reason().map(why -> ": " + why).orElse("") + ". " + impact.describe();
        change.record(JournalEntry.of(EventType.EVACUATION_STARTED, caller, message)
                .about(region)
                .with(eventDetails(started)));
        return acceptedResponse(change, RegionResources.addEvacuation(change, started));
    }

    private static void rejectConcurrentEvacuation(Evacuation running) {
        throw new ProblemException(
                ProblemCode.EVACUATION_IN_PROGRESS,
                ("Evacuation %s is %s, and only one region can be evacuated at a time; fail"
                                + " back first with `holdfast failback %s`.")
                        .formatted(running.id(), running.phase(), running.region()));
    }

    private static void checkStages(List<Integer> stages, Violations violations) {
        for (int i = 1; i < stages.size(); i++) {
            if (stages.get(i) <= stages.get(i - 1)) {
                violations.add(
                        "plan.stages[" + i + "]",
                        "must be greater than the previous stage (got " + stages.get(i) + ")");
            }
        }
        if (!stages.isEmpty() && stages.getLast() != RoutingControl.FULL_SHARE) {
            violations.add(
                    "plan.stages[" + (stages.size() - 1) + "]",
                    "must be 100, because the last stage moves all traffic (got " + stages.getLast() + ")");
        }
    }

    ResponseEntity<EvacuationView> applyAction(
            StateChange change,
            Preconditions preconditions,
            EvacuationId id,
            EvacuationCommand action,
            DeploymentActionRequest request) {
        Evacuation evacuation = require(change, id);
        preconditions.require("evacuation " + id, Optional.of(evacuation.version()));
        documents.validate(request).throwIfAny();
        String caller = Caller.current().name();
        String verb = action.name().toLowerCase(Locale.ROOT);
        String why = verb + " requested by " + caller
                + request.reason().map(reason -> ": " + reason).orElse("");
        Evacuation next = action.apply(evacuation, why, change.now())
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.INVALID_EVACUATION_STATE,
                        "Evacuation %s is in phase %s, which does not allow the %s action."
                                .formatted(id, evacuation.phase(), verb)));
        if (next.equals(evacuation)) {
            return acceptedResponse(change, evacuation);
        }
        if (action == EvacuationCommand.ABORT && evacuation.movedPercent() > 0) {
            RoutingControlService.set(
                            change, evacuation.region(), ControlSetting.on(RoutingControl.FULL_SHARE), caller, why)
                    .ifPresent(violation -> {
                        throw new ProblemException(ProblemCode.SAFETY_RULE_VIOLATED, violation);
                    });
        }
        return acceptedResponse(change, saveAndJournal(change, next, caller, why));
    }

    /** Returns 202 Accepted with a {@code Location} header at which the client can track progress. */
    private static ResponseEntity<EvacuationView> acceptedResponse(StateView view, Evacuation evacuation) {
        return ResponseEntity.accepted()
                .header("Location", "/api/v1/evacuations/" + evacuation.id())
                .eTag(VersionTag.of(evacuation.version()))
                .body(EvacuationView.of(view, evacuation));
    }
}
