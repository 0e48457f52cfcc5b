package dev.holdfast.region.topology;

import dev.holdfast.api.Page;
import dev.holdfast.api.RoutingControlRequest;
import dev.holdfast.api.RoutingControlView;
import dev.holdfast.api.RoutingControlsRequest;
import dev.holdfast.api.RoutingControlsRequest.Turn;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.routing.SafetyRuleId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.Documents;
import dev.holdfast.region.safety.ControlSetting;
import dev.holdfast.region.safety.ControlSnapshot;
import dev.holdfast.region.safety.Objection;
import dev.holdfast.region.safety.Objection.BrokenRule;
import dev.holdfast.region.safety.Objection.ClustersLeftWithoutNodes;
import dev.holdfast.region.safety.SafetyDecider;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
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

/** Looks at routing controls and turns them, inside a view or change of the store. */
@Component
public final class RoutingControls {

    /** A problem that hundreds of clusters would have names this many of them, and counts the others. */
    private static final int MAX_NAMED = 20;

    private final Documents documents;

    RoutingControls(Documents documents) {
        this.documents = documents;
    }

    /**
     * What the caller may do although something speaks against it.
     *
     * @param force leave clusters without any node in service
     * @param rules safety rules that don't count
     */
    record Overrides(boolean force, Set<SafetyRuleId> rules) {}

    /** Of every region, and of every cluster in each region where it has nodes or was ever turned, ordered by id. */
    static List<RoutingControlView> all(StateView view) {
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

    static RoutingControlView view(StateView view, RoutingControlId id) {
        RegionTopology.require(view, id.region());
        id.cluster().ifPresent(cluster -> ClusterTopology.require(view, cluster));
        return RoutingControlView.of(id, find(view.routingControls(), id));
    }

    /** The revision that last turned any of them. */
    static Revision version(StateView view) {
        return view.routingControls().stream()
                .map(RoutingControl::version)
                .max(Revision::compareTo)
                .orElse(Revision.NONE);
    }

    ResponseEntity<?> turn(
            StateChange change,
            Preconditions preconditions,
            RoutingControlId id,
            RoutingControlRequest request,
            Overrides overrides) {
        Revision version = view(change, id).version();
        preconditions.require("the routing control " + id, Optional.of(version));
        documents.form(request).throwIfAny();
        Map<RoutingControlId, Wanted> wanted = Map.of(id, new Wanted(request.state(), request.share(), ""));
        checkShares(wanted).throwIfAny();
        turn(change, wanted, request.reason(), overrides);
        RoutingControlView turned = view(change, id);
        return ResponseEntity.ok().eTag(VersionTag.of(turned.version())).body(turned);
    }

    ResponseEntity<?> turnAll(
            StateChange change, Preconditions preconditions, RoutingControlsRequest request, Overrides overrides) {
        preconditions.require("the set of routing controls", Optional.of(version(change)));
        Violations violations = documents.form(request);
        violations.throwIfAny();
        Map<RoutingControlId, Wanted> wanted = new LinkedHashMap<>();
        for (int i = 0; i < request.controls().size(); i++) {
            Turn turn = request.controls().get(i);
            String document = "controls[" + i + "].";
            checkThere(change, turn.id(), document + "id", violations);
            if (wanted.put(turn.id(), new Wanted(turn.state(), turn.share(), document)) != null) {
                violations.add(document + "id", "is listed twice");
            }
        }
        violations.throwIfAny();
        checkShares(wanted).throwIfAny();
        turn(change, wanted, request.reason(), overrides);
        return ResponseEntity.ok()
                .eTag(VersionTag.of(version(change)))
                .body(new Page<>(
                        wanted.keySet().stream().map(id -> view(change, id)).toList(), Optional.empty()));
    }

    /** Adds a violation unless the region, and the cluster if it names one, are declared. */
    static void checkThere(StateView view, RoutingControlId id, String field, Violations violations) {
        if (view.region(id.region()).isEmpty()) {
            violations.add(field, "no region " + id.region() + " is declared");
        }
        id.cluster()
                .filter(cluster -> view.cluster(cluster).isEmpty())
                .ifPresent(cluster -> violations.add(field, "no cluster " + cluster + " is declared"));
    }

    /** @param document what the names of its fields begin with in problems */
    private record Wanted(ControlState state, Optional<Integer> share, String document) {

        boolean isOf(RoutingControlView control) {
            return control.state() == state && (state == ControlState.OFF || control.share() == wholeOrShare());
        }

        int wholeOrShare() {
            return share.orElse(RoutingControl.WHOLE);
        }
    }

    private static Violations checkShares(Map<RoutingControlId, Wanted> wanted) {
        Violations violations = new Violations();
        wanted.forEach((id, its) -> {
            if (its.share().isPresent() && its.state() == ControlState.OFF) {
                violations.add(its.document() + "share", "is for regions that are on: one that is off gets nothing");
            } else if (its.share().isPresent() && id.cluster().isPresent()) {
                violations.add(its.document() + "share", "is for whole regions; for a cluster, give its nodes weights");
            }
        });
        return violations;
    }

    private static void turn(
            StateChange change, Map<RoutingControlId, Wanted> wanted, Optional<String> reason, Overrides overrides) {
        Map<RoutingControlId, ControlState> turned = turned(change, wanted);
        List<Objection> objections = objections(change, turned);
        Violations standing = new Violations();
        List<String> overridden = new ArrayList<>();
        for (Objection objection : objections) {
            if (isOverridden(objection, overrides)) {
                overridden.add(inWords(objection));
            } else {
                standing.conflict(
                        code(objection),
                        Objects.requireNonNull(wanted.get(objection.control()), "it is one of those turned")
                                        .document()
                                + "state",
                        inWords(objection) + "; " + remedy(objection));
            }
        }
        standing.throwIfAny();
        String caller = Caller.current().name();
        turned.keySet()
                .forEach(id -> put(
                        change,
                        id,
                        Objects.requireNonNull(wanted.get(id), "only these are turned"),
                        new Order(caller, reason, overridden)));
    }

    /**
     * Turns a region for a program.
     *
     * @return what speaks against it; then nothing is changed
     */
    public static Optional<String> turn(
            StateChange change, RegionId region, ControlSetting setting, String by, String reason) {
        RoutingControlId id = RoutingControlId.of(region);
        Optional<Integer> share = Optional.of(setting.share()).filter(percent -> percent < RoutingControl.WHOLE);
        Map<RoutingControlId, Wanted> wanted = Map.of(id, new Wanted(setting.state(), share, ""));
        Map<RoutingControlId, ControlState> turned = turned(change, wanted);
        List<Objection> objections = objections(change, turned);
        if (objections.isEmpty()) {
            Order order = new Order(by, Optional.of(reason), List.of());
            wanted.forEach((control, its) -> {
                if (turned.containsKey(control)) {
                    put(change, control, its, order);
                }
            });
        }
        return objections.stream().findFirst().map(RoutingControls::inWords);
    }

    /** Those that aren't as they are wanted yet. */
    private static Map<RoutingControlId, ControlState> turned(StateView view, Map<RoutingControlId, Wanted> wanted) {
        List<RoutingControl> recorded = view.routingControls();
        Map<RoutingControlId, ControlState> turned = new LinkedHashMap<>();
        wanted.forEach((id, its) -> {
            if (!its.isOf(RoutingControlView.of(id, find(recorded, id)))) {
                turned.put(id, its.state());
            }
        });
        return turned;
    }

    private static List<Objection> objections(StateView view, Map<RoutingControlId, ControlState> turned) {
        if (turned.isEmpty()) {
            return List.of();
        }
        // All clusters are read while every other change waits, so only where it matters.
        Collection<ClusterState.Members> clusters = turned.containsValue(ControlState.OFF)
                ? ClusterStateReplica.readAll(view).clusters().values()
                : List.of();
        return SafetyDecider.objections(snapshot(view, clusters), turned);
    }

    /**
     * Who wants controls turned, and why.
     *
     * @param overridden objections that don't count
     */
    private record Order(String by, Optional<String> reason, List<String> overridden) {}

    static ControlSnapshot snapshot(StateView view, Collection<ClusterState.Members> clusters) {
        return new ControlSnapshot(
                view.now(),
                view.regions().stream().map(Region::id).toList(),
                view.routingControls(),
                view.safetyRules(),
                clusters);
    }

    private static void put(StateChange change, RoutingControlId id, Wanted wanted, Order order) {
        String message = order.by() + " turned " + id + " " + wanted.state()
                + wanted.share()
                        .map(percent -> ", for " + percent + " % of its traffic")
                        .orElse("")
                + order.reason().map(why -> ": " + why).orElse("");
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("to", wanted.state().name());
        wanted.share().ifPresent(percent -> facts.put("share", percent));
        order.reason().ifPresent(why -> facts.put("reason", why));
        if (!order.overridden().isEmpty()) {
            facts.put("overridden", List.copyOf(order.overridden()));
        }
        JournalEntry entry = JournalEntry.of(EventType.ROUTING_CONTROL_CHANGED, order.by(), message)
                .about(id.region())
                .with(facts);
        change.record(id.cluster().map(entry::about).orElse(entry));
        Optional<RoutingControl> before = find(change.routingControls(), id);
        boolean turns = before.map(RoutingControl::state).orElse(ControlState.ON) != wanted.state();
        change.put(new RoutingControl(
                id,
                wanted.state(),
                wanted.wholeOrShare(),
                change.now(),
                turns ? change.now() : before.map(RoutingControl::turnedAt).orElse(Instant.EPOCH),
                order.by(),
                order.reason(),
                before.map(RoutingControl::version).orElse(Revision.NONE)));
    }

    private static boolean isOverridden(Objection objection, Overrides overrides) {
        return switch (objection) {
            case BrokenRule broken ->
                broken.canBeOverridden()
                        && overrides.rules().contains(broken.rule().id());
            case ClustersLeftWithoutNodes _ -> overrides.force();
        };
    }

    private static ProblemCode code(Objection objection) {
        return switch (objection) {
            case BrokenRule broken ->
                broken.canBeOverridden() ? ProblemCode.SAFETY_RULE_BROKEN : ProblemCode.LAST_REGION;
            case ClustersLeftWithoutNodes _ -> ProblemCode.LAST_HEALTHY_NODE;
        };
    }

    private static String inWords(Objection objection) {
        return switch (objection) {
            case BrokenRule broken -> "the safety rule " + broken.rule().id() + " " + broken.reason();
            case ClustersLeftWithoutNodes left -> "no node in service would be left to " + named(left);
        };
    }

    private static String remedy(Objection objection) {
        return switch (objection) {
            case BrokenRule broken
            when !broken.canBeOverridden() -> "turn another region on first, or in the same request";
            case BrokenRule broken ->
                "if it has to be, an administrator repeats this with override=%s and a reason"
                        .formatted(broken.rule().id());
            case ClustersLeftWithoutNodes _ ->
                "bring nodes of other regions into service first, or let an administrator repeat this with force=true"
                        + " and a reason";
        };
    }

    private static String named(ClustersLeftWithoutNodes left) {
        int more = left.clusters().size() - MAX_NAMED;
        String names =
                left.clusters().stream().limit(MAX_NAMED).map(Object::toString).collect(Collectors.joining(", "));
        return more > 0 ? names + " and " + more + " more" : names;
    }

    private static Optional<RoutingControl> find(List<RoutingControl> recorded, RoutingControlId id) {
        return recorded.stream().filter(control -> control.id().equals(id)).findFirst();
    }
}
