package dev.holdfast.region.workload;

import dev.holdfast.api.ApplicationView;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.region.declaration.ApplicationRules;
import dev.holdfast.region.declaration.MemberChanges;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.Answers;
import dev.holdfast.region.request.Documents;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Looks at applications and changes them, inside a view or change of the store. */
@Component
final class Applications {

    private final Documents documents;

    Applications(Documents documents) {
        this.documents = documents;
    }

    static Application require(StateView view, ClusterId id) {
        return view.workloads()
                .application(id)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.APPLICATION_NOT_FOUND,
                        "No application " + id + " is declared; GET /api/v1/applications lists them."));
    }

    static ApplicationView view(StateView view, Application application) {
        return new ApplicationView(
                application.cluster(),
                application.settings(),
                view.workloads().newestDeployment(application.cluster()).map(Deployment::id),
                view.workloads().instancesOf(application.cluster()),
                view.workloads().podSetsOf(application.cluster()),
                application.version());
    }

    ResponseEntity<?> declare(
            StateChange change, Preconditions preconditions, ClusterId id, ApplicationSettings declared) {
        Optional<Application> present = change.workloads().application(id);
        preconditions.require("the application " + id, present.map(Application::version));
        Violations violations = documents.form(declared);
        violations.throwIfAny();
        Cluster cluster = change.cluster(id)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.CLUSTER_NOT_FOUND,
                        "An application runs on the nodes of the cluster of its name; declare the cluster " + id
                                + " first, with its routes and its check, and without nodes."));
        ApplicationRules.check(
                id,
                declared,
                cluster.settings(),
                change.regions().stream().map(Region::id).toList(),
                violations);
        violations.throwIfAny();
        Application wanted =
                new Application(id, declared, present.map(Application::version).orElse(Revision.NONE));
        Application stored = present.filter(wanted::equals).orElseGet(() -> put(change, present, wanted));
        return Answers.declared(present, view(change, stored), stored.version());
    }

    private Application put(StateChange change, Optional<Application> before, Application after) {
        Map<String, Object> changes = MemberChanges.between(
                before.map(Application::settings).map(documents::members).orElse(Map.of()),
                documents.members(after.settings()));
        String message = before.isEmpty()
                ? "Application " + after.cluster() + " was declared"
                : "Application " + after.cluster() + " was declared anew: " + MemberChanges.inWords(changes);
        change.record(
                JournalEntry.of(EventType.APPLICATION_DECLARED, Caller.current().name(), message)
                        .about(after.cluster())
                        .with(changes));
        return change.workloads().put(after);
    }

    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, ClusterId id) {
        Application application = require(change, id);
        preconditions.require("the application " + id, Optional.of(application.version()));
        int instances = change.workloads().instancesOf(id).size();
        change.record(JournalEntry.of(
                        EventType.APPLICATION_DELETED,
                        Caller.current().name(),
                        "Application " + id + " was deleted, and its " + instances + " instances end")
                .about(id));
        change.workloads().delete(id);
        return Answers.deleted();
    }
}
