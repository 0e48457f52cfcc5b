package dev.holdfast.region.workload;

import dev.holdfast.api.HostDeclaration;
import dev.holdfast.api.HostView;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.declaration.HostRules;
import dev.holdfast.region.declaration.MemberChanges;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.Answers;
import dev.holdfast.region.request.Documents;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Looks at hosts and changes them, inside a view or change of the store. */
@Component
final class Hosts {

    private final Documents documents;

    Hosts(Documents documents) {
        this.documents = documents;
    }

    static List<HostView> views(StateView view) {
        List<Instance> instances = view.workloads().instances();
        return view.workloads().hosts().stream()
                .map(host -> HostView.of(host, on(host.id(), instances).size()))
                .toList();
    }

    static HostView view(StateView view, HostId id) {
        return HostView.of(
                require(view, id), on(id, view.workloads().instances()).size());
    }

    private static Host require(StateView view, HostId id) {
        return view.workloads()
                .host(id)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.HOST_NOT_FOUND, "No host " + id + " is declared; GET /api/v1/hosts lists them."));
    }

    ResponseEntity<?> declare(StateChange change, Preconditions preconditions, HostId id, HostDeclaration declared) {
        Optional<Host> present = change.workloads().host(id);
        preconditions.require("the host " + id, present.map(Host::version));
        Violations violations = documents.form(declared);
        violations.throwIfAny();
        List<Instance> instances = on(id, change.workloads().instances());
        HostRules.check(id, declared, change.region(declared.region()), present, instances, violations);
        violations.throwIfAny();
        Host wanted = new Host(
                id,
                declared.region(),
                declared.zone(),
                declared.agent(),
                declared.address().orElse(declared.agent().host()),
                declared.firstPort(),
                declared.capacity(),
                present.map(Host::version).orElse(Revision.NONE));
        Host stored = present.filter(wanted::equals).orElseGet(() -> put(change, present, wanted));
        return Answers.declared(present, HostView.of(stored, instances.size()), stored.version());
    }

    private Host put(StateChange change, Optional<Host> before, Host after) {
        Map<String, Object> changes = MemberChanges.between(
                before.map(HostDeclaration::of).map(documents::members).orElse(Map.of()),
                documents.members(HostDeclaration.of(after)));
        String message = before.isEmpty()
                ? "Host " + after.id() + " was declared"
                : "Host " + after.id() + " was declared anew: " + MemberChanges.inWords(changes);
        change.record(JournalEntry.of(EventType.HOST_DECLARED, Caller.current().name(), message)
                .about(after.region())
                .with(changes));
        return change.workloads().put(after);
    }

    /** @param gone why nobody has to wait for its agent to tell that instances have ended; the caller may say so */
    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, HostId id, Optional<String> gone) {
        Host host = require(change, id);
        preconditions.require("the host " + id, Optional.of(host.version()));
        List<Instance> instances = on(id, change.workloads().instances());
        long serving = instances.stream()
                .filter(instance -> gone.isPresent()
                        ? change.health(instance.node())
                                .filter(NodeHealth::routable)
                                .isPresent()
                        : instance.state() != Instance.State.STOPPING)
                .count();
        if (serving > 0) {
            throw new ProblemException(
                    ProblemCode.HOST_IN_USE,
                    "The host " + id + " still runs " + serving
                            + " instances; declare it with the capacity 0 and deploy them anew first.");
        }
        if (!instances.isEmpty() && gone.isEmpty()) {
            throw new ProblemException(
                    ProblemCode.HOST_IN_USE,
                    "The host " + id + " has not told yet that " + instances.size()
                            + " instances have ended; if it never will, let an administrator repeat this with force=true and a reason.");
        }
        instances.stream()
                .map(Instance::application)
                .distinct()
                .forEach(application -> change.record(JournalEntry.of(
                                EventType.INSTANCES_CHANGED,
                                Caller.current().name(),
                                "The instances of " + application + " on " + id + " are gone with it")
                        .about(application)));
        change.record(JournalEntry.of(
                        EventType.HOST_DELETED,
                        Caller.current().name(),
                        "Host " + id + " was deleted"
                                + gone.map(why -> ": " + why).orElse(""))
                .about(host.region())
                .with(Map.of(
                        "forgotten",
                        instances.stream()
                                .map(instance -> instance.node().value())
                                .toList())));
        change.deleteNodes(instances.stream().map(Instance::node).toList());
        instances.forEach(instance -> change.workloads().deleteInstance(instance.node()));
        change.workloads().delete(id);
        return Answers.deleted();
    }

    private static List<Instance> on(HostId host, List<Instance> instances) {
        return instances.stream()
                .filter(instance -> instance.host().equals(host))
                .toList();
    }
}
