package dev.holdfast.region.deployment.api;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.deployment.decision.DeploymentAction;
import dev.holdfast.region.deployment.kubernetes.KubernetesDeployer;
import dev.holdfast.region.model.deployment.Application;
import dev.holdfast.region.model.deployment.ApplicationSpec;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.DeploymentId;
import dev.holdfast.region.model.deployment.DeploymentState;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.InstanceSettings;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Release;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.RolloutPlan;
import dev.holdfast.region.model.deployment.Strategy;
import dev.holdfast.region.request.DeploymentActionRequest;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Reads and starts deployments and applies operator actions to them, within a store transaction. */
@Component
record DeploymentService(DocumentProcessor documents, KubernetesDeployer kubernetes) {

    static Deployment require(StateView view, DeploymentId id) {
        int dash = id.value().lastIndexOf('-');
        Optional<Deployment> found = dash < 0
                ? Optional.empty()
                : parseNumber(id.value().substring(dash + 1))
                        .flatMap(number -> view.resource(
                                RegionResources.DEPLOYMENT,
                                new ClusterId(id.value().substring(0, dash)),
                                number));
        return found.orElseThrow(() -> new ProblemException(
                ProblemCode.DEPLOYMENT_NOT_FOUND,
                "Deployment " + id + " does not exist. `holdfast rollout history APPLICATION` lists the IDs."));
    }

    private static Optional<Long> parseNumber(String text) {
        return text.matches("[1-9][0-9]{0,17}") ? Optional.of(Long.valueOf(text)) : Optional.empty();
    }

    ResponseEntity<DeploymentView> start(StateChange change, DeploymentRequest request) {
        Violations violations = documents.validate(request);
        violations.throwIfAny();
        Application application = ApplicationService.require(change, request.application());
        Optional<Deployment> newest = Workloads.latestDeployment(change, application.cluster());
        RolloutPlan plan =
                request.rollout().orElseGet(() -> application.settings().rollout());
        ApplicationValidator.check("rollout", plan, application.settings(), violations);
        requireInstances(application, violations);
        Optional<Release> release = resolveRelease(change, request, violations);
        release.ifPresent(requested ->
                ApplicationValidator.check(requested, application.settings(), kubernetes.regions(), violations));
        release.filter(requested -> !requested.runsOnKubernetes())
                .ifPresent(_ -> requireCapacity(change, application, plan.strategy(), violations));
        violations.throwIfAny();
        ApplicationService.resume(change, application);
        Deployment started = new Deployment(
                application.cluster(),
                nextNumber(change, application.cluster(), newest),
                release.orElseThrow(),
                instanceSettings(change, application, request),
                plan,
                DeploymentState.RUNNING,
                initialRollouts(change, application, newest),
                Caller.current().name(),
                change.now(),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
        newest.filter(running -> !running.state().isFinal())
                .ifPresent(running -> supersede(change, running, started, application.settings()));
        String message = "Started deployment " + started.id() + " of version "
                + started.release().version() + " to regions "
                + new TreeSet<>(started.regions().keySet());
        change.record(JournalEntry.of(EventType.DEPLOYMENT_STARTED, started.startedBy(), message)
                .about(started.application())
                .with(Map.of(
                        "release", documents.toFieldMap(started.release()), "rollout", documents.toFieldMap(plan))));
        return acceptedResponse(Workloads.addDeployment(change, started));
    }

    /**
     * Takes masked secrets from the latest release with the same version, or else from the latest release. Resending an
     * earlier release therefore does not combine its version with the values of a later one.
     *
     * @param recent the releases of the application's recent deployments, newest first
     */
    private Release keepSecrets(Release declared, List<Release> recent, Violations violations) {
        // Gives errors the path that the release has in the request.
        record Request(Release release) {}
        Optional<Request> stored = recent.stream()
                .filter(release -> release.version().equals(declared.version()))
                .findFirst()
                .or(() -> recent.stream().findFirst())
                .map(Request::new);
        return SecretFields.keep(new Request(declared), stored, violations::add).release();
    }

    /** Exceeds every running release, including those of a deleted application with the same ID. */
    private static long nextNumber(StateView view, ClusterId application, Optional<Deployment> newest) {
        long highest = newest.map(Deployment::number).orElse(0L);
        for (Instance instance : Workloads.instancesOf(view, application)) {
            highest = Math.max(highest, instance.release());
        }
        for (PodSet pods : Workloads.podSetsOf(view, application)) {
            highest = Math.max(highest, pods.release());
        }
        return highest + 1;
    }

    private static void supersede(
            StateChange change, Deployment running, Deployment successor, ApplicationSpec settings) {
        Deployment ended = running.supersede(successor.id(), settings::runsIn, change.now());
        String message =
                "%s: ended as %s because deployment %s started".formatted(ended.id(), ended.state(), successor.id());
        change.record(JournalEntry.of(ended.state().eventType(), successor.startedBy(), message)
                .about(ended.application())
                .with(Map.of("deployment", ended.id().value())));
        change.put(RegionResources.DEPLOYMENT, ended);
    }

    /** A region that the reverted deployment did not know has the application's current settings. */
    private static Map<RegionId, InstanceSettings> instanceSettings(
            StateView view, Application application, DeploymentRequest request) {
        Map<RegionId, InstanceSettings> settings =
                new HashMap<>(application.settings().instanceSettings());
        request.revertTo()
                .map(id -> require(view, id).instanceSettings())
                .ifPresent(recorded -> settings.replaceAll(recorded::getOrDefault));
        return settings;
    }

    /** Without any instance, the release could not be validated. */
    private static void requireInstances(Application application, Violations violations) {
        if (application.settings().regions().keySet().stream().noneMatch(application.settings()::runsIn)) {
            violations.add("application", "has 0 nodes in every region; set nodes to at least 1 in one region");
        }
    }

    /** A region that is off is not checked, because its hosts may be gone and it must not block a fix. */
    private static void requireCapacity(
            StateView view, Application application, Strategy strategy, Violations violations) {
        ApplicationSpec settings = application
                .withScales(Workloads.scalesOf(view, application.cluster()))
                .settings();
        List<Host> hosts = view.resources(RegionResources.HOST);
        List<Instance> all = view.resources(RegionResources.INSTANCE);
        Set<RegionId> regions = new TreeSet<>(settings.regions().keySet());
        regions.removeAll(Workloads.offRegions(view, application.cluster()));
        for (RegionId region : regions) {
            Map<Boolean, Long> instances = all.stream()
                    .filter(instance -> instance.region().equals(region))
                    .collect(Collectors.partitioningBy(
                            instance -> instance.application().equals(application.cluster()), Collectors.counting()));
            long available = hosts.stream()
                            .filter(host -> host.region().equals(region))
                            .mapToInt(Host::capacity)
                            .sum()
                    - instances.getOrDefault(false, 0L);
            boolean replaces = instances.getOrDefault(true, 0L) > 0;
            int nodes = settings.nodeCountIn(region);
            int needed = replaces ? strategy.requiredCapacity(nodes) : nodes;
            if (needed > available) {
                violations.addConflict(
                        ProblemCode.INSUFFICIENT_CAPACITY,
                        "application",
                        ("the hosts in region %s have capacity for %d instances, but the "
                                        + "deployment needs %d; add hosts or raise their capacity")
                                .formatted(region, Math.max(0, available), needed));
            }
        }
    }

    private Optional<Release> resolveRelease(StateView view, DeploymentRequest request, Violations violations) {
        if (Stream.of(request.release(), request.redeploy(), request.revertTo())
                        .filter(Optional::isPresent)
                        .count()
                != 1) {
            violations.add(
                    "release",
                    "must set exactly one of release, redeploy and revertTo (the last two take the ID of an earlier deployment)");
            return Optional.empty();
        }
        if (request.release().isPresent()) {
            List<Release> recent =
                    Workloads.deployments(view, request.application(), Long.MAX_VALUE, Workloads.RETAINED_DEPLOYMENTS)
                            .stream()
                            .map(Deployment::release)
                            .toList();
            return Optional.of(keepSecrets(request.release().get(), recent, violations));
        }
        Deployment earlier =
                require(view, request.redeploy().or(request::revertTo).orElseThrow());
        if (!earlier.application().equals(request.application())) {
            violations.add(
                    request.redeploy().isPresent() ? "redeploy" : "revertTo",
                    "deployment " + earlier.id() + " belongs to another application");
        }
        return Optional.of(earlier.release());
    }

    /**
     * Includes regions that have been removed but still have instances, so that those are stopped. After an unfinished
     * first deployment, a region starts from the release of its instances, unless none of them has been ready.
     */
    private static Map<RegionId, Rollout> initialRollouts(
            StateView view, Application application, Optional<Deployment> newest) {
        List<Instance> instances = Workloads.instancesOf(view, application.cluster());
        List<PodSet> pods = Workloads.podSetsOf(view, application.cluster());
        Map<RegionId, Rollout> before = newest.map(Deployment::regions).orElse(Map.of());
        Map<RegionId, Rollout> successors = newest.map(
                        previous -> previous.rolloutsOfSuccessor(application.settings()::runsIn, view.now()))
                .orElse(Map.of());
        Set<RegionId> regions = new HashSet<>(application.settings().regions().keySet());
        regions.addAll(
                Workloads.runningInstancesByRegion(view, application.cluster()).keySet());
        Map<RegionId, Rollout> rollouts = new HashMap<>();
        for (RegionId region : regions) {
            Rollout next = successors.getOrDefault(region, Rollout.waiting(Optional.empty(), view.now()));
            Rollout last = before.get(region);
            boolean neverReady =
                    last != null && last.ready() == 0 && application.settings().runsIn(region);
            rollouts.put(
                    region,
                    next.previousRelease().isPresent() || neverReady
                            ? next
                            : next.withPreviousRelease(mostCommonRelease(region, instances, pods)));
        }
        return rollouts;
    }

    private static Optional<Long> mostCommonRelease(RegionId region, List<Instance> instances, List<PodSet> pods) {
        Map<Long, Integer> counts = new HashMap<>();
        instances.stream()
                .filter(instance -> instance.region().equals(region) && instance.state() == Instance.State.RUNNING)
                .forEach(instance -> counts.merge(instance.release(), 1, Integer::sum));
        pods.stream()
                .filter(set -> set.region().equals(region) && set.replicas() > 0)
                .forEach(set -> counts.merge(set.release(), set.replicas(), Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.<Long, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey);
    }

    ResponseEntity<DeploymentView> applyAction(
            StateChange change,
            Preconditions preconditions,
            DeploymentId id,
            DeploymentAction action,
            DeploymentActionRequest request) {
        Deployment deployment = require(change, id);
        preconditions.require("deployment " + id, Optional.of(deployment.version()));
        documents.validate(request).throwIfAny();
        String caller = Caller.current().name();
        String verb = action.label();
        String why = verb + " requested by " + caller
                + request.reason().map(reason -> ": " + reason).orElse("");
        Deployment next = action.apply(deployment, why, change.now())
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.INVALID_DEPLOYMENT_STATE,
                        "Deployment %s is in state %s, which does not allow the %s action."
                                .formatted(id, deployment.state(), verb)));
        if (next.equals(deployment)) {
            return acceptedResponse(deployment);
        }
        Map<String, Object> details = new HashMap<>(Map.of("action", action.name(), "deployment", id.value()));
        request.reason().ifPresent(reason -> details.put("reason", reason));
        change.record(JournalEntry.of(EventType.DEPLOYMENT_CHANGED, caller, id + ": " + why)
                .about(deployment.application())
                .with(details));
        return acceptedResponse(change.put(RegionResources.DEPLOYMENT, next));
    }

    static List<DeploymentView> listFor(
            StateView view, ClusterId application, Optional<DeploymentId> after, int limit) {
        ApplicationService.require(view, application);
        long before = after.map(id -> require(view, id).number()).orElse(Long.MAX_VALUE);
        return Workloads.deployments(view, application, before, limit).stream()
                .map(DeploymentView::of)
                .toList();
    }

    /** Returns the latest deployment of each application, sorted by ID. */
    static List<DeploymentView> latestPerApplication(StateView view) {
        return view.resources(RegionResources.APPLICATION).stream()
                .flatMap(application -> Workloads.latestDeployment(view, application.cluster()).stream())
                .map(DeploymentView::of)
                .sorted(Comparator.comparing(DeploymentView::id))
                .toList();
    }

    /** Returns 202 Accepted with a {@code Location} header at which the client can track progress. */
    private static ResponseEntity<DeploymentView> acceptedResponse(Deployment deployment) {
        return ResponseEntity.accepted()
                .header("Location", "/api/v1/deployments/" + deployment.id())
                .eTag(VersionTag.of(deployment.version()))
                .body(DeploymentView.of(deployment));
    }
}
