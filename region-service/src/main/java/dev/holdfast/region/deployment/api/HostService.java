package dev.holdfast.region.deployment.api;

import dev.holdfast.api.Condition;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.DocumentDiff;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.status.CurrentHealth;
import dev.holdfast.region.status.TopologyStatus;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Reads and modifies hosts within a store transaction. */
@Component
record HostService(DocumentProcessor documents) {

    static List<HostView> toViews(StateView view, List<Host> hosts) {
        List<Instance> instances = view.resources(RegionResources.INSTANCE);
        return hosts.stream()
                .map(host -> toView(view, host, instancesOn(host.id(), instances)))
                .toList();
    }

    static HostView readView(StateView view, HostId id) {
        return toView(view, require(view, id), instancesOn(id, view.resources(RegionResources.INSTANCE)));
    }

    private static HostView toView(StateView view, Host host, List<Instance> instances) {
        List<Node> nodes = view.nodes(instances.stream().map(Instance::node).toList());
        Condition healthy = TopologyStatus.healthy(nodes, CurrentHealth.ofNodes(view, nodes));
        HostStatus status = new HostStatus(host.version(), List.of(healthy), instances.size());
        return new HostView(host.id(), host.version(), HostSpec.of(host), status);
    }

    private static Host require(StateView view, HostId id) {
        return view.resource(RegionResources.HOST, id)
                .orElseThrow(() -> new ProblemException(ProblemCode.HOST_NOT_FOUND, "Host " + id + " does not exist."));
    }

    ResponseEntity<HostView> declare(StateChange change, Preconditions preconditions, HostId id, HostSpec declared) {
        Optional<Host> existing = change.resource(RegionResources.HOST, id);
        preconditions.require("host " + id, existing.map(Host::version));
        Violations violations = documents.validate(declared);
        violations.throwIfAny();
        List<Instance> instances = instancesOn(id, change.resources(RegionResources.INSTANCE));
        HostValidator.check(id, declared, change.region(declared.region()), existing, instances, violations);
        violations.throwIfAny();
        Host desired = new Host(
                id,
                declared.region(),
                declared.zone(),
                declared.agent(),
                declared.address().orElse(declared.agent().host()),
                declared.firstPort(),
                declared.capacity(),
                existing.map(Host::version).orElse(Revision.NONE));
        Host stored = existing.filter(desired::equals).orElseGet(() -> saveAndJournal(change, existing, desired));
        return ResourceResponses.createdOrUpdated(existing, toView(change, stored, instances), stored.version());
    }

    private Host saveAndJournal(StateChange change, Optional<Host> before, Host after) {
        Map<String, Object> changes = documents.diff(before.map(HostSpec::of), HostSpec.of(after));
        String message = before.isEmpty()
                ? "Host " + after.id() + " was created"
                : "Host " + after.id() + " was updated: " + DocumentDiff.describe(changes);
        change.record(JournalEntry.of(EventType.HOST_DECLARED, Caller.current().name(), message)
                .about(after.region())
                .with(changes));
        return change.put(RegionResources.HOST, after);
    }

    /**
     * @param forceReason the reason for not waiting until the agent confirms that its instances have stopped; present
     *     only if the caller is authorized to force this
     */
    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, HostId id, Optional<String> forceReason) {
        Host host = require(change, id);
        preconditions.require("host " + id, Optional.of(host.version()));
        List<Instance> instances = instancesOn(id, change.resources(RegionResources.INSTANCE));
        List<NodeId> nodes = instances.stream().map(Instance::node).toList();
        long serving = forceReason.isPresent()
                ? change.health(nodes).stream().filter(NodeHealth::routable).count()
                : instances.stream()
                        .filter(instance -> instance.state() != Instance.State.STOPPING)
                        .count();
        if (serving > 0) {
            throw new ProblemException(
                    ProblemCode.HOST_IN_USE,
                    "Host " + id + " still runs " + serving
                            + " instances; set its capacity to 0 and redeploy them first.");
        }
        if (!instances.isEmpty() && forceReason.isEmpty()) {
            throw new ProblemException(
                    ProblemCode.HOST_IN_USE,
                    "Host " + id + " has not yet confirmed that " + instances.size()
                            + " instances have stopped; if it is permanently lost, have an "
                            + "administrator retry with force=true and a reason.");
        }
        String caller = Caller.current().name();
        change.recordAll(instances.stream()
                .map(Instance::application)
                .distinct()
                .map(application -> JournalEntry.of(
                                EventType.INSTANCES_CHANGED,
                                caller,
                                "Removed the instances of application " + application + " on deleted host " + id)
                        .about(application))
                .toList());
        String message = "Host " + id + " was deleted"
                + forceReason.map(why -> ": " + why).orElse("");
        change.record(JournalEntry.of(EventType.HOST_DELETED, caller, message)
                .about(host.region())
                .with(Map.of(
                        "removedInstances", nodes.stream().map(NodeId::value).toList())));
        change.deleteNodes(nodes);
        Workloads.deleteInstances(change, nodes);
        Workloads.deleteHost(change, id);
        return ResourceResponses.noContent();
    }

    private static List<Instance> instancesOn(HostId host, List<Instance> instances) {
        return instances.stream()
                .filter(instance -> instance.host().equals(host))
                .toList();
    }
}
