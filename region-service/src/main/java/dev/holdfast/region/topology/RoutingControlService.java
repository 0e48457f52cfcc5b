package dev.holdfast.region.topology;

import dev.holdfast.api.Page;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.api.RoutingControlView;
import dev.holdfast.api.RoutingControlsRequest;
import dev.holdfast.api.RoutingControlsRequest.ControlUpdate;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.safety.RoutingControlSnapshot;
import dev.holdfast.region.safety.SafetyDecider;
import dev.holdfast.region.safety.SafetyRuleId;
import dev.holdfast.region.safety.SafetyViolation;
import dev.holdfast.region.safety.SafetyViolation.ClustersLeftWithoutNodes;
import dev.holdfast.region.safety.SafetyViolation.RuleViolation;
import dev.holdfast.region.store.RegionResources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Reads and sets routing controls within a store transaction. */
@Component
public final class RoutingControlService {

    /** An error about many clusters lists this many and counts the rest. */
    private static final int MAX_LISTED_CLUSTERS = 20;

    private final DocumentProcessor documents;

    RoutingControlService(DocumentProcessor documents) {
        this.documents = documents;
    }

    /**
     * The safety checks that the caller overrides.
     *
     * @param force whether clusters can be left without a serving node
     * @param rules the safety rules to bypass
     */
    record Overrides(boolean force, Set<SafetyRuleId> rules) {}

    /** Returns the control of every region, and of each cluster where it has nodes or a control, sorted by ID. */
    static List<RoutingControlView> list(StateView view) {
        List<RoutingControl> recorded = view.routingControls();
        Set<RoutingControlId> ids = new TreeSet<>();
        view.regions().stream().map(Region::id).map(RoutingControlId::of).forEach(ids::add);
        view.nodes().stream()
                .map(node -> RoutingControlId.of(node.region(), node.cluster()))
                .forEach(ids::add);
        recorded.stream().map(RoutingControl::id).forEach(ids::add);
        Map<RoutingControlId, RoutingControl> known =
                recorded.stream().collect(Collectors.toMap(RoutingControl::id, control -> control));
        return ids.stream()
                .map(id -> RoutingControlView.of(id, Optional.ofNullable(known.get(id))))
                .toList();
    }

    static RoutingControlView readView(StateView view, RoutingControlId id) {
        RegionService.require(view, id.region());
        id.cluster().ifPresent(cluster -> ClusterService.require(view, cluster));
        return RoutingControlView.of(id, find(view.routingControls(), id));
    }

    /** Returns the revision of the latest change to any control. */
    static Revision latestVersion(StateView view) {
        return view.routingControls().stream()
                .map(RoutingControl::version)
                .max(Revision::compareTo)
                .orElse(Revision.NONE);
    }

    ResponseEntity<RoutingControlView> set(
            StateChange change,
            Preconditions preconditions,
            RoutingControlId id,
            RoutingControlRequest request,
            Overrides overrides) {
        Revision version = readView(change, id).version();
        preconditions.require("routing control " + id, Optional.of(version));
        documents.validate(request).throwIfAny();
        Map<RoutingControlId, DesiredControl> desired =
                Map.of(id, new DesiredControl(request.state(), request.share(), ""));
        checkShares(desired).throwIfAny();
        set(change, desired, request.reason(), overrides);
        RoutingControlView changed = readView(change, id);
        return ResponseEntity.ok().eTag(VersionTag.of(changed.version())).body(changed);
    }

    ResponseEntity<?> setAll(
            StateChange change, Preconditions preconditions, RoutingControlsRequest request, Overrides overrides) {
        preconditions.require("the set of routing controls", Optional.of(latestVersion(change)));
        Violations violations = documents.validate(request);
        violations.throwIfAny();
        Map<RoutingControlId, DesiredControl> desired = new LinkedHashMap<>();
        DeclaredIds declared = DeclaredIds.of(change);
        for (int i = 0; i < request.controls().size(); i++) {
            ControlUpdate entry = request.controls().get(i);
            String fieldPrefix = "controls[" + i + "].";
            declared.checkExists(entry.id(), fieldPrefix + "id", violations);
            if (desired.put(entry.id(), new DesiredControl(entry.state(), entry.share(), fieldPrefix)) != null) {
                violations.add(fieldPrefix + "id", "is listed more than once");
            }
        }
        violations.throwIfAny();
        checkShares(desired).throwIfAny();
        set(change, desired, request.reason(), overrides);
        List<RoutingControl> recorded = change.routingControls();
        List<RoutingControlView> views = desired.keySet().stream()
                .map(id -> RoutingControlView.of(id, find(recorded, id)))
                .toList();
        return ResponseEntity.ok().eTag(VersionTag.of(latestVersion(change))).body(new Page<>(views, Optional.empty()));
    }

    /** The regions and clusters to which a control can refer. */
    record DeclaredIds(Set<RegionId> regions, Set<ClusterId> clusters) {

        static DeclaredIds of(StateView view) {
            return new DeclaredIds(
                    view.regions().stream().map(Region::id).collect(Collectors.toSet()), view.clusterIds());
        }

        /** Adds a violation if the region or cluster of the control does not exist. */
        void checkExists(RoutingControlId id, String field, Violations violations) {
            if (!regions.contains(id.region())) {
                violations.add(field, "region " + id.region() + " is not declared");
            }
            id.cluster()
                    .filter(cluster -> !clusters.contains(cluster))
                    .ifPresent(cluster -> violations.add(field, "cluster " + cluster + " is not declared"));
        }
    }

    /** The requested setting of one control, and the prefix of its field paths in error responses. */
    private record DesiredControl(ControlState state, Optional<Integer> share, String fieldPrefix) {

        boolean matches(RoutingControlView control) {
            return control.state() == state && (state == ControlState.OFF || control.share() == effectiveShare());
        }

        int effectiveShare() {
            return share.orElse(RoutingControl.FULL_SHARE);
        }
    }

    private static Violations checkShares(Map<RoutingControlId, DesiredControl> desired) {
        Violations violations = new Violations();
        desired.forEach((id, target) -> {
            if (target.share().isPresent() && target.state() == ControlState.OFF) {
                violations.add(
                        target.fieldPrefix() + "share",
                        "applies only when state is ON, because a region that is off receives no traffic");
            } else if (target.share().isPresent() && id.cluster().isPresent()) {
                violations.add(
                        target.fieldPrefix() + "share",
                        "applies only to the control of an entire region; for a cluster, set node weights instead");
            }
        });
        return violations;
    }

    private static void set(
            StateChange change,
            Map<RoutingControlId, DesiredControl> desired,
            Optional<String> reason,
            Overrides overrides) {
        Map<RoutingControlId, ControlState> changed = pendingChanges(change, desired);
        List<SafetyViolation> safetyViolations = findViolations(change, changed);
        Violations blocking = new Violations();
        List<String> overridden = new ArrayList<>();
        for (SafetyViolation violation : safetyViolations) {
            if (isOverridden(violation, overrides)) {
                overridden.add(describe(violation));
            } else {
                String field =
                        Objects.requireNonNull(desired.get(violation.control())).fieldPrefix() + "state";
                blocking.addConflict(problemCode(violation), field, describe(violation) + "; " + remedy(violation));
            }
        }
        blocking.throwIfAny();
        Map<RoutingControlId, DesiredControl> pending = new LinkedHashMap<>(desired);
        // Recording the caller keeps a control off that would otherwise be turned on again automatically.
        Set<RoutingControlId> automatic = change.routingControls().stream()
                .filter(ControlSetting::isClusterFailover)
                .map(RoutingControl::id)
                .collect(Collectors.toSet());
        pending.keySet().removeIf(id -> !changed.containsKey(id) && !automatic.contains(id));
        saveAndJournal(change, pending, Caller.current().name(), reason, overridden);
    }

    /**
     * Sets the control of a region on behalf of an internal component.
     *
     * @return the first safety violation, in which case nothing is changed
     */
    public static Optional<String> set(
            StateChange change, RegionId region, ControlSetting setting, String actor, String reason) {
        return set(change, RoutingControlId.of(region), setting, actor, reason);
    }

    /**
     * Sets any control on behalf of an internal component.
     *
     * @return the first safety violation, in which case nothing is changed
     */
    public static Optional<String> set(
            StateChange change, RoutingControlId id, ControlSetting setting, String actor, String reason) {
        Optional<Integer> share = Optional.of(setting.share()).filter(percent -> percent < RoutingControl.FULL_SHARE);
        DesiredControl desired = new DesiredControl(setting.state(), share, "");
        Map<RoutingControlId, ControlState> changed = pendingChanges(change, Map.of(id, desired));
        List<SafetyViolation> safetyViolations = findViolations(change, changed);
        if (safetyViolations.isEmpty() && !changed.isEmpty()) {
            saveAndJournal(change, Map.of(id, desired), actor, Optional.of(reason), List.of());
        }
        return safetyViolations.stream().findFirst().map(RoutingControlService::describe);
    }

    /** Returns the controls that differ from their requested setting. */
    private static Map<RoutingControlId, ControlState> pendingChanges(
            StateView view, Map<RoutingControlId, DesiredControl> desired) {
        List<RoutingControl> recorded = view.routingControls();
        Map<RoutingControlId, ControlState> changed = new LinkedHashMap<>();
        desired.forEach((id, target) -> {
            if (!target.matches(RoutingControlView.of(id, find(recorded, id)))) {
                changed.put(id, target.state());
            }
        });
        return changed;
    }

    private static List<SafetyViolation> findViolations(StateView view, Map<RoutingControlId, ControlState> changed) {
        if (changed.isEmpty()) {
            return List.of();
        }
        // Reading all clusters blocks every other transaction, so do it only when a control is turned off.
        Collection<ClusterSnapshot> clusters = changed.containsValue(ControlState.OFF)
                ? ClusterStateReplica.readAll(view).clusters().values()
                : List.of();
        return SafetyDecider.findViolations(snapshot(view, clusters), changed);
    }

    static RoutingControlSnapshot snapshot(StateView view, Collection<ClusterSnapshot> clusters) {
        return new RoutingControlSnapshot(
                view.now(),
                view.regions().stream().map(Region::id).toList(),
                view.routingControls(),
                view.resources(RegionResources.SAFETY_RULE),
                clusters);
    }

    private static void saveAndJournal(
            StateChange change,
            Map<RoutingControlId, DesiredControl> desired,
            String actor,
            Optional<String> reason,
            List<String> overridden) {
        List<RoutingControl> recorded = change.routingControls();
        List<JournalEntry> entries = new ArrayList<>();
        List<RoutingControl> controls = new ArrayList<>();
        desired.forEach((id, target) -> {
            entries.add(changedEntry(id, target, actor, reason, overridden));
            Optional<RoutingControl> before = find(recorded, id);
            boolean stateChanges = before.map(RoutingControl::state).orElse(ControlState.ON) != target.state();
            controls.add(new RoutingControl(
                    id,
                    target.state(),
                    target.effectiveShare(),
                    change.now(),
                    stateChanges
                            ? change.now()
                            : before.map(RoutingControl::toggledAt).orElse(Instant.EPOCH),
                    actor,
                    reason,
                    before.map(RoutingControl::version).orElse(Revision.NONE)));
        });
        change.recordAll(entries);
        change.putRoutingControls(controls);
    }

    private static JournalEntry changedEntry(
            RoutingControlId id,
            DesiredControl desired,
            String actor,
            Optional<String> reason,
            List<String> overridden) {
        String message = actor + " set routing control " + id + " to " + desired.state()
                + desired.share()
                        .map(percent -> " with " + percent + "% of its traffic")
                        .orElse("") + reason.map(why -> ": " + why).orElse("");
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("to", desired.state().name());
        desired.share().ifPresent(percent -> details.put("share", percent));
        reason.ifPresent(why -> details.put("reason", why));
        if (!overridden.isEmpty()) {
            details.put("overridden", List.copyOf(overridden));
        }
        JournalEntry entry = JournalEntry.of(EventType.ROUTING_CONTROL_CHANGED, actor, message)
                .about(id.region())
                .with(details);
        return id.cluster().map(entry::about).orElse(entry);
    }

    private static boolean isOverridden(SafetyViolation violation, Overrides overrides) {
        return switch (violation) {
            case RuleViolation broken ->
                broken.canBeOverridden()
                        && overrides.rules().contains(broken.rule().id());
            case ClustersLeftWithoutNodes _ -> overrides.force();
        };
    }

    private static ProblemCode problemCode(SafetyViolation violation) {
        return switch (violation) {
            case RuleViolation broken ->
                broken.canBeOverridden() ? ProblemCode.SAFETY_RULE_VIOLATED : ProblemCode.LAST_REGION;
            case ClustersLeftWithoutNodes _ -> ProblemCode.LAST_HEALTHY_NODE;
        };
    }

    private static String describe(SafetyViolation violation) {
        return switch (violation) {
            case RuleViolation broken -> "safety rule " + broken.rule().id() + " " + broken.reason();
            case ClustersLeftWithoutNodes left -> "no serving node would remain in " + formatClusters(left);
        };
    }

    private static String remedy(SafetyViolation violation) {
        return switch (violation) {
            case RuleViolation broken
            when !broken.canBeOverridden() -> "turn another region on first, or in the same request";
            case RuleViolation broken ->
                "to bypass the rule, have an administrator retry with override=%s and a reason"
                        .formatted(broken.rule().id());
            case ClustersLeftWithoutNodes _ ->
                "bring nodes in other regions into service first, or have an "
                        + "administrator retry with force=true and a reason";
        };
    }

    private static String formatClusters(ClustersLeftWithoutNodes left) {
        int more = left.clusters().size() - MAX_LISTED_CLUSTERS;
        String names = left.clusters().stream()
                .limit(MAX_LISTED_CLUSTERS)
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return more > 0 ? names + " and " + more + " more" : names;
    }

    private static Optional<RoutingControl> find(List<RoutingControl> recorded, RoutingControlId id) {
        return recorded.stream().filter(control -> control.id().equals(id)).findFirst();
    }
}
