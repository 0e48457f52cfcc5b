package dev.holdfast.region.topology;

import dev.holdfast.api.Condition;
import dev.holdfast.api.RegionSpec;
import dev.holdfast.api.RegionStatus;
import dev.holdfast.api.RegionView;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.DocumentDiff;
import dev.holdfast.region.declaration.RegionValidator;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.safety.SafetyDecider;
import dev.holdfast.region.status.CurrentHealth;
import dev.holdfast.region.status.TopologyStatus;
import dev.holdfast.region.store.RegionResources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Reads and modifies regions within a store transaction. */
@Component
public final class RegionService {

    private final DocumentProcessor documents;

    RegionService(DocumentProcessor documents) {
        this.documents = documents;
    }

    static Region require(StateView view, RegionId id) {
        return view.region(id).orElseThrow(() -> notFoundProblem(id));
    }

    public static ProblemException notFoundProblem(RegionId id) {
        return new ProblemException(ProblemCode.REGION_NOT_FOUND, "Region " + id + " does not exist.");
    }

    static RegionView toView(StateView view, Region region) {
        return viewOf(view, region, nodesIn(view, region.id()));
    }

    static List<RegionView> toViews(StateView view, List<Region> regions) {
        Map<RegionId, List<Node>> nodes = view.nodes().stream().collect(Collectors.groupingBy(Node::region));
        return regions.stream()
                .map(region -> viewOf(view, region, nodes.getOrDefault(region.id(), List.of())))
                .toList();
    }

    ResponseEntity<RegionView> declare(
            StateChange change, Preconditions preconditions, RegionId id, RegionSpec declared) {
        Optional<Region> existing = change.region(id);
        preconditions.require("region " + id, existing.map(Region::version));
        List<Node> nodes = nodesIn(change, id);
        Violations violations = documents.validate(declared);
        RegionValidator.check(id, declared, nodes, hostsIn(change, id), violations);
        violations.throwIfAny();
        Region desired = new Region(
                id,
                declared.displayName().orElse(id.value()),
                declared.zones(),
                declared.labels(),
                existing.map(Region::version).orElse(Revision.NONE));
        if (existing.filter(desired::equals).isPresent()) {
            return ResourceResponses.createdOrUpdated(existing, viewOf(change, desired, nodes), desired.version());
        }
        Map<String, Object> changes =
                documents.diff(existing.map(RegionService::toDeclaration), toDeclaration(desired));
        String message = existing.isEmpty()
                ? "Region " + id + " was created with zones " + desired.zones()
                : "Region " + id + " was updated: " + DocumentDiff.describe(changes);
        change.record(
                JournalEntry.of(EventType.REGION_DECLARED, Caller.current().name(), message)
                        .about(id)
                        .with(changes));
        Region stored = change.put(desired);
        return ResourceResponses.createdOrUpdated(existing, viewOf(change, stored, nodes), stored.version());
    }

    ResponseEntity<RegionView> patch(StateChange change, Preconditions preconditions, RegionId id, JsonNode patch) {
        RegionSpec patched = documents.applyPatch(toDeclaration(require(change, id)), patch, RegionSpec.class);
        return declare(change, preconditions, id, patched);
    }

    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, RegionId id) {
        Region region = require(change, id);
        preconditions.require("region " + id, Optional.of(region.version()));
        List<Node> nodes = nodesIn(change, id);
        if (!nodes.isEmpty()) {
            throw new ProblemException(
                    ProblemCode.REGION_IN_USE,
                    "Region " + id + " still has " + nodes.size() + " nodes, such as "
                            + nodes.getFirst().id() + "; delete or move them first.");
        }
        List<Host> hosts = hostsIn(change, id);
        if (!hosts.isEmpty()) {
            throw new ProblemException(
                    ProblemCode.REGION_IN_USE,
                    "Region " + id + " still has " + hosts.size() + " hosts, such as "
                            + hosts.getFirst().id() + "; delete them first with `holdfast delete host ID`.");
        }
        SafetyRuleService.requireUnreferenced(
                change, control -> control.region().equals(id));
        if (SafetyDecider.isLastRegionOn(id, RoutingControlService.snapshot(change, List.of()))) {
            throw new ProblemException(
                    ProblemCode.LAST_REGION,
                    "Region " + id + " cannot be deleted while all other regions are off; turn one of"
                            + " them on first. `holdfast get routing-controls` shows their states.");
        }
        change.record(
                JournalEntry.of(EventType.REGION_DELETED, Caller.current().name(), "Region " + id + " was deleted")
                        .about(id));
        change.delete(id);
        return ResourceResponses.noContent();
    }

    private static RegionView viewOf(StateView view, Region region, List<Node> nodes) {
        Condition healthy = TopologyStatus.healthy(nodes, CurrentHealth.ofNodes(view, nodes));
        RegionStatus status = new RegionStatus(region.version(), List.of(healthy), nodes.size());
        return new RegionView(region.id(), region.version(), toDeclaration(region), status);
    }

    private static RegionSpec toDeclaration(Region region) {
        return new RegionSpec(
                Optional.of(region.id()), Optional.of(region.displayName()), region.zones(), region.labels());
    }

    private static List<Host> hostsIn(StateView view, RegionId region) {
        return view.resources(RegionResources.HOST).stream()
                .filter(host -> host.region().equals(region))
                .toList();
    }

    private static List<Node> nodesIn(StateView view, RegionId region) {
        return view.nodes().stream()
                .filter(node -> node.region().equals(region))
                .toList();
    }
}
