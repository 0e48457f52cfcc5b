package dev.holdfast.region.deployment.api;

import dev.holdfast.api.ApplicationScale;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.Confirmation;
import dev.holdfast.region.declaration.DocumentDiff;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.InstanceSettings;
import dev.holdfast.region.model.deployment.Scaling;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Reads and modifies applications within a store transaction. */
@Component
record ApplicationService(DocumentProcessor documents) {

    static Application require(StateView view, ClusterId id) {
        return view.resource(RegionResources.APPLICATION, id)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.APPLICATION_NOT_FOUND, "Application " + id + " does not exist."));
    }

    static ApplicationView toView(StateView view, Application application) {
        return new ApplicationView(
                application.cluster(),
                application.version(),
                application.settings(),
                ApplicationStatus.of(view, application));
    }

    /** Creates or replaces an application. Stopping all instances in a region must be confirmed. */
    ResponseEntity<ApplicationView> declare(
            StateChange change,
            Preconditions preconditions,
            ClusterId id,
            ApplicationSpec declared,
            Confirmation confirmation) {
        Optional<ApplicationSpec> before =
                change.resource(RegionResources.APPLICATION, id).map(Application::settings);
        ResponseEntity<ApplicationView> response = save(change, preconditions, id, declared);
        // Only a valid declaration asks for confirmation. A rejection rolls the transaction back.
        Predicate<RegionId> isStopped =
                region -> before.filter(settings -> settings.runsIn(region)).isPresent() && !declared.runsIn(region);
        confirmation.require(id, describeStops(change, id, isStopped));
        return response;
    }

    private static List<String> describeStops(StateView view, ClusterId id, Predicate<RegionId> isStopped) {
        return Workloads.runningInstancesByRegion(view, id).entrySet().stream()
                .filter(running -> isStopped.test(running.getKey()))
                .map(running -> "stops %d instances in region %s".formatted(running.getValue(), running.getKey()))
                .toList();
    }

    private ResponseEntity<ApplicationView> save(
            StateChange change, Preconditions preconditions, ClusterId id, ApplicationSpec declared) {
        Optional<Application> existing = change.resource(RegionResources.APPLICATION, id);
        preconditions.require("application " + id, existing.map(Application::version));
        Violations violations = documents.validate(declared);
        violations.throwIfAny();
        Cluster cluster = change.cluster(id)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.CLUSTER_NOT_FOUND,
                        "An application requires a cluster with the same ID; declare cluster " + id
                                + " first, with routes and a health check but without nodes."));
        ApplicationValidator.check(
                id,
                declared,
                cluster.spec(),
                change.regions().stream().map(Region::id).toList(),
                violations);
        ApplicationSpec resolved = documents.keepSecrets(declared, existing.map(Application::settings), violations);
        violations.throwIfAny();
        Application desired = new Application(
                id,
                resolved,
                existing.flatMap(Application::paused),
                existing.map(Application::version).orElse(Revision.NONE));
        Application stored =
                existing.filter(desired::equals).orElseGet(() -> saveAndJournal(change, existing, desired));
        return ResourceResponses.createdOrUpdated(existing, toView(change, stored), stored.version());
    }

    static ApplicationScale scaleOf(Application application, RegionId region) {
        ApplicationSpec.RegionSettings regional =
                application.settings().regions().get(region);
        if (regional == null) {
            throw new ProblemException(
                    ProblemCode.REGION_NOT_FOUND,
                    "Application %s does not run in region %s; add the region to its declaration, with 0 nodes if needed."
                            .formatted(application.cluster(), region));
        }
        return new ApplicationScale(regional.scaling().map(Scaling::min).orElse(regional.nodes()));
    }

    ResponseEntity<ApplicationScale> scale(
            StateChange change,
            Preconditions preconditions,
            ClusterId id,
            RegionId region,
            ApplicationScale scale,
            Confirmation confirmation) {
        Application application = require(change, id);
        preconditions.require("application " + id, Optional.of(application.version()));
        documents.validate(scale).throwIfAny();
        if (!scaleOf(application, region).equals(scale)) {
            declare(
                    change,
                    preconditions,
                    id,
                    application.settings().withMinimumNodes(region, scale.nodes()),
                    confirmation);
        }
        return ResponseEntity.ok()
                .eTag(VersionTag.of(require(change, id).version()))
                .body(scale);
    }

    ResponseEntity<ApplicationView> resume(StateChange change, Preconditions preconditions, ClusterId id) {
        Application application = require(change, id);
        preconditions.require("application " + id, Optional.of(application.version()));
        Application resumed = resume(change, application);
        return ResponseEntity.ok().eTag(VersionTag.of(resumed.version())).body(toView(change, resumed));
    }

    /** Ends the pause of the application, if it has one. */
    static Application resume(StateChange change, Application application) {
        if (application.paused().isEmpty()) {
            return application;
        }
        ClusterId id = application.cluster();
        change.record(JournalEntry.of(
                        EventType.APPLICATION_RESUMED, Caller.current().name(), "Application " + id + " was resumed")
                .about(id));
        return change.put(
                RegionResources.APPLICATION, new Application(id, application.settings(), application.version()));
    }

    private Application saveAndJournal(StateChange change, Optional<Application> before, Application after) {
        Optional<ApplicationSpec> previous = before.map(Application::settings);
        Map<String, Object> changes = documents.diff(previous, after.settings());
        String message = before.isEmpty()
                ? "Application " + after.cluster() + " was created"
                : "Application " + after.cluster() + " was updated: " + DocumentDiff.describe(changes);
        change.record(
                JournalEntry.of(EventType.APPLICATION_DECLARED, Caller.current().name(), message)
                        .about(after.cluster())
                        .with(changes));
        previous.ifPresent(settings -> recordAddedRegions(change, settings, after));
        return change.put(RegionResources.APPLICATION, after);
    }

    /** An added region starts a release that is already deployed, so that release records its environment now. */
    private static void recordAddedRegions(StateChange change, ApplicationSpec before, Application after) {
        Map<RegionId, InstanceSettings> added = new HashMap<>(after.settings().instanceSettings());
        added.keySet().removeAll(before.regions().keySet());
        if (added.isEmpty()) {
            return;
        }
        Workloads.latestDeployment(change, after.cluster())
                .ifPresent(latest -> change.putResources(
                        RegionResources.DEPLOYMENT,
                        Stream.concat(
                                        Stream.of(latest),
                                        latest.regions().values().stream()
                                                .flatMap(rollout -> rollout.previousRelease().stream())
                                                .distinct()
                                                .flatMap(number -> change
                                                        .resource(RegionResources.DEPLOYMENT, after.cluster(), number)
                                                        .stream()))
                                .map(deployment -> deployment.addInstanceSettings(added))
                                .toList()));
    }

    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, ClusterId id, Confirmation confirmation) {
        Application application = require(change, id);
        preconditions.require("application " + id, Optional.of(application.version()));
        confirmation.require(id, describeStops(change, id, _ -> true));
        int instances = Workloads.instancesOf(change, id).size();
        String message = "Application " + id + " was deleted; stopping its " + instances + " instances";
        change.record(
                JournalEntry.of(EventType.APPLICATION_DELETED, Caller.current().name(), message)
                        .about(id));
        change.delete(RegionResources.APPLICATION, id);
        return ResourceResponses.noContent();
    }
}
