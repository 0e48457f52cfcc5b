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
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.deployment.decision.DeploymentAction;
import dev.holdfast.region.deployment.kubernetes.KubernetesDeployer;
import dev.holdfast.region.deployment.model.Application;
import dev.holdfast.region.deployment.model.ApplicationSpec;
import dev.holdfast.region.deployment.model.Deployment;
import dev.holdfast.region.deployment.model.DeploymentId;
import dev.holdfast.region.deployment.model.DeploymentState;
import dev.holdfast.region.deployment.model.Host;
import dev.holdfast.region.deployment.model.Instance;
import dev.holdfast.region.deployment.model.PodSet;
import dev.holdfast.region.deployment.model.Release;
import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.RolloutPlan;
import dev.holdfast.region.deployment.model.Strategy;
import dev.holdfast.region.request.DeploymentActionRequest;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Reads and starts deployments and applies operator actions to them, within a store transaction. */
@Component
final class DeploymentService {

    /** How far back a masked release can refer. */
    private static final int RECENT_DEPLOYMENTS = 100;

    private final DocumentProcessor documents;
    private final KubernetesDeployer kubernetes;

    DeploymentService(DocumentProcessor documents, KubernetesDeployer kubernetes) {
        this.documents = documents;
        this.kubernetes = kubernetes;
    }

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
                "Deployment " + id + " does not exist; GET /api/v1/deployments?application=ID "
                        + "lists the deployments of an application."));
    }

    private static Optional<Long> parseNumber(String text) {
        return text.matches("[1-9][0-9]{0,17}") ? Optional.of(Long.valueOf(text)) : Optional.empty();
    }

    ResponseEntity<DeploymentView> start(StateChange change, DeploymentRequest request) {
        Violations violations = documents.validate(request);
        violations.throwIfAny();
        Application application = ApplicationService.require(change, request.application());
        Optional<Deployment> newest = Workloads.latestDeployment(change, application.cluster());
        newest.filter(running -> !running.state().isFinal()).ifPresent(DeploymentService::rejectConcurrentDeployment);
        RolloutPlan plan =
                request.rollout().orElseGet(() -> application.settings().rollout());
        ApplicationValidator.check("rollout", plan, application.settings(), violations);
        requireInstances(application, violations);
        requireRegionsOn(change, application, violations);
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
                plan,
                DeploymentState.RUNNING,
                initialRollouts(change, application, newest),
                Caller.current().name(),
                change.now(),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
        String message = "Started deployment " + started.id() + " of version "
                + started.release().version() + " to regions "
                + new TreeSet<>(started.regions().keySet());
        change.record(JournalEntry.of(EventType.DEPLOYMENT_STARTED, started.startedBy(), message)
                .about(started.application())
                .with(Map.of(
                        "release", documents.toFieldMap(started.release()), "rollout", documents.toFieldMap(plan))));
        return acceptedResponse(change.put(RegionResources.DEPLOYMENT, started));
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

    private static void rejectConcurrentDeployment(Deployment running) {
        throw new ProblemException(
                ProblemCode.DEPLOYMENT_IN_PROGRESS,
                "Deployment %s is %s; wait for it to finish, or abort it with POST /api/v1/deployments/%s/abort."
                        .formatted(running.id(), running.state(), running.id()));
    }

    /** Without any instance, the release could not be validated. */
    private static void requireInstances(Application application, Violations violations) {
        boolean needsInstances = application.settings().regions().values().stream()
                .anyMatch(regional -> regional.nodes() > 0 || regional.scaling().isPresent());
        if (!needsInstances) {
            violations.add("application", "has 0 nodes in every region; set nodes to at least 1 in one region");
        }
    }

    private static void requireRegionsOn(StateView view, Application application, Violations violations) {
        DisabledRegions regions = DisabledRegions.of(view.routingControls());
        application.settings().regions().keySet().stream()
                .filter(region -> regions.forCluster(application.cluster()).contains(region))
                .sorted()
                .forEach(region -> violations.addConflict(
                        ProblemCode.REGION_OFF,
                        "application",
                        "region " + region + " is off; turn it on first, or remove it from the application"));
    }

    private static void requireCapacity(
            StateView view, Application application, Strategy strategy, Violations violations) {
        ApplicationSpec settings = application
                .withScales(Workloads.scalesOf(view, application.cluster()))
                .settings();
        List<Host> hosts = view.resources(RegionResources.HOST);
        List<Instance> all = view.resources(RegionResources.INSTANCE);
        for (RegionId region : new TreeSet<>(settings.regions().keySet())) {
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
        if (request.release().isPresent() == request.redeploy().isPresent()) {
            violations.add(
                    "release",
                    "must set exactly one of release and redeploy (the ID of an "
                            + "earlier deployment whose release is reused)");
            return Optional.empty();
        }
        if (request.release().isPresent()) {
            List<Release> recent =
                    Workloads.deployments(view, request.application(), Long.MAX_VALUE, RECENT_DEPLOYMENTS).stream()
                            .map(Deployment::release)
                            .toList();
            return Optional.of(keepSecrets(request.release().get(), recent, violations));
        }
        Deployment earlier = require(view, request.redeploy().get());
        if (!earlier.application().equals(request.application())) {
            violations.add("redeploy", "deployment " + request.redeploy().get() + " belongs to another application");
        }
        return Optional.of(earlier.release());
    }

    /**
     * Each region starts from the release that it currently runs. After an aborted first deployment, that is the
     * release of its remaining instances.
     */
    private static Map<RegionId, Rollout> initialRollouts(
            StateView view, Application application, Optional<Deployment> newest) {
        List<Instance> instances = Workloads.instancesOf(view, application.cluster());
        List<PodSet> pods = Workloads.podSetsOf(view, application.cluster());
        Map<RegionId, Rollout> rollouts = new HashMap<>();
        application.settings().regions().keySet().forEach(region -> {
            Optional<Long> runs = newest.flatMap(
                    previous -> Optional.ofNullable(previous.regions().get(region))
                            .flatMap(rollout -> rollout.servingRelease(previous.number())));
            rollouts.put(
                    region, Rollout.waiting(runs.or(() -> mostCommonRelease(region, instances, pods)), view.now()));
        });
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
        String verb = action.name().toLowerCase(Locale.ROOT);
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
