package dev.holdfast.region.workload;

import dev.holdfast.api.DeploymentActionRequest;
import dev.holdfast.api.DeploymentRequest;
import dev.holdfast.api.DeploymentView;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.deployment.Application;
import dev.holdfast.model.deployment.ApplicationSettings;
import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.DeploymentId;
import dev.holdfast.model.deployment.DeploymentState;
import dev.holdfast.model.deployment.Host;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.deployment.Release;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.deployment.RolloutPlan;
import dev.holdfast.model.deployment.Strategy;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.RegionsOff;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.declaration.ApplicationRules;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.kubernetes.KubernetesDesk;
import dev.holdfast.region.request.Documents;
import dev.holdfast.region.rollout.DeploymentAction;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Looks at deployments, begins them, and does to them what operators want, inside a view or change of the store. */
@Component
final class Deployments {

    private final Documents documents;
    private final KubernetesDesk kubernetes;

    Deployments(Documents documents, KubernetesDesk kubernetes) {
        this.documents = documents;
        this.kubernetes = kubernetes;
    }

    static Deployment require(StateView view, DeploymentId id) {
        int dash = id.value().lastIndexOf('-');
        Optional<Deployment> found = dash < 0
                ? Optional.empty()
                : number(id.value().substring(dash + 1))
                        .flatMap(number -> view.workloads()
                                .deployment(new ClusterId(id.value().substring(0, dash)), number));
        return found.orElseThrow(() -> new ProblemException(
                ProblemCode.DEPLOYMENT_NOT_FOUND,
                "There is no deployment " + id + "; GET /api/v1/deployments?application=ID lists them."));
    }

    private static Optional<Long> number(String written) {
        return written.matches("[1-9][0-9]{0,17}") ? Optional.of(Long.valueOf(written)) : Optional.empty();
    }

    ResponseEntity<?> begin(StateChange change, DeploymentRequest request) {
        Violations violations = documents.form(request);
        violations.throwIfAny();
        Application application = Applications.require(change, request.application());
        Optional<Deployment> newest = change.workloads().newestDeployment(application.cluster());
        newest.filter(running -> !running.state().isFinal()).ifPresent(Deployments::refuseASecond);
        RolloutPlan plan =
                request.rollout().orElseGet(() -> application.settings().rollout());
        ApplicationRules.check("rollout", plan, application.settings(), violations);
        requireInstances(application, violations);
        requireRegionsOn(change, application, violations);
        Optional<Release> release = release(change, request, violations);
        release.ifPresent(
                wanted -> ApplicationRules.check(wanted, application.settings(), kubernetes.regions(), violations));
        release.filter(wanted -> !wanted.runsOnKubernetes())
                .ifPresent(_ -> requireRoom(change, application, plan.strategy(), violations));
        violations.throwIfAny();
        Deployment begun = new Deployment(
                application.cluster(),
                nextNumber(change, application.cluster(), newest),
                release.orElseThrow(),
                plan,
                DeploymentState.RUNNING,
                rollouts(change, application, newest),
                Caller.current().name(),
                change.now(),
                Optional.empty(),
                Optional.empty(),
                Revision.NONE);
        change.record(JournalEntry.of(
                        EventType.DEPLOYMENT_STARTED,
                        begun.startedBy(),
                        begun.id() + " brings version " + begun.release().version() + " to "
                                + begun.regions().keySet().stream().sorted().toList())
                .about(begun.application())
                .with(Map.of("release", documents.members(begun.release()), "rollout", documents.members(plan))));
        return answer(change.workloads().put(begun));
    }

    /** Above all that still runs, also of an application of the same name that was deleted. */
    private static long nextNumber(StateView view, ClusterId application, Optional<Deployment> newest) {
        return 1
                + Stream.of(
                                newest.stream().map(Deployment::number),
                                view.workloads().instancesOf(application).stream()
                                        .map(Instance::release),
                                view.workloads().podSetsOf(application).stream().map(PodSet::release))
                        .flatMap(Function.identity())
                        .max(Comparator.naturalOrder())
                        .orElse(0L);
    }

    private static void refuseASecond(Deployment running) {
        throw new ProblemException(
                ProblemCode.DEPLOYMENT_IN_PROGRESS,
                "%s is %s; let it end, or abort it first with POST /api/v1/deployments/%s/abort."
                        .formatted(running.id(), running.state(), running.id()));
    }

    /** Where none runs, nothing would prove the release. */
    private static void requireInstances(Application application, Violations violations) {
        boolean wantsSome = application.settings().regions().values().stream()
                .anyMatch(there -> there.nodes() > 0 || there.scaling().isPresent());
        if (!wantsSome) {
            violations.add("application", "has 0 nodes in every region; declare at least 1 in one of them");
        }
    }

    private static void requireRegionsOn(StateView view, Application application, Violations violations) {
        RegionsOff off = RegionsOff.of(view.routingControls());
        application.settings().regions().keySet().stream()
                .filter(region -> off.forCluster(application.cluster()).contains(region))
                .sorted()
                .forEach(region -> violations.conflict(
                        ProblemCode.REGION_OFF,
                        "application",
                        "the region " + region + " is off; turn it on first, or take it out of the application"));
    }

    private static void requireRoom(StateView view, Application application, Strategy strategy, Violations violations) {
        ApplicationSettings settings =
                application.at(view.workloads().scalesOf(application.cluster())).settings();
        List<Host> hosts = view.workloads().hosts();
        List<Instance> all = view.workloads().instances();
        for (RegionId region : new TreeSet<>(settings.regions().keySet())) {
            Map<Boolean, Long> instances = all.stream()
                    .filter(instance -> instance.region().equals(region))
                    .collect(Collectors.partitioningBy(
                            instance -> instance.application().equals(application.cluster()), Collectors.counting()));
            long room = hosts.stream()
                            .filter(host -> host.region().equals(region))
                            .mapToInt(Host::capacity)
                            .sum()
                    - instances.getOrDefault(false, 0L);
            boolean replaces = instances.getOrDefault(true, 0L) > 0;
            int nodes = settings.nodesIn(region);
            int needed = replaces ? strategy.roomFor(nodes) : nodes;
            if (needed > room) {
                violations.conflict(
                        ProblemCode.NO_ROOM,
                        "application",
                        "the hosts in %s have room for %d instances of it, and this needs %d; add hosts, or raise their capacity"
                                .formatted(region, Math.max(0, room), needed));
            }
        }
    }

    private static Optional<Release> release(StateView view, DeploymentRequest request, Violations violations) {
        if (request.release().isPresent() == request.again().isPresent()) {
            violations.add(
                    "release", "give either a release, or in again an earlier deployment whose release is wanted");
            return Optional.empty();
        }
        return request.release()
                .or(() -> request.again().flatMap(id -> {
                    Deployment earlier = require(view, id);
                    if (!earlier.application().equals(request.application())) {
                        violations.add("again", id + " is of another application");
                    }
                    return Optional.of(earlier.release());
                }));
    }

    /** Each region goes on from what it runs now; after a first deployment that was aborted, that is what is left of it. */
    private static Map<RegionId, Rollout> rollouts(
            StateView view, Application application, Optional<Deployment> newest) {
        List<Instance> instances = view.workloads().instancesOf(application.cluster());
        List<PodSet> pods = view.workloads().podSetsOf(application.cluster());
        Map<RegionId, Rollout> rollouts = new HashMap<>();
        application.settings().regions().keySet().forEach(region -> {
            Optional<Long> runs = newest.flatMap(former ->
                    Optional.ofNullable(former.regions().get(region)).flatMap(its -> its.runs(former.number())));
            rollouts.put(region, Rollout.waiting(runs.or(() -> mostOf(region, instances, pods)), view.now()));
        });
        return rollouts;
    }

    private static Optional<Long> mostOf(RegionId region, List<Instance> instances, List<PodSet> pods) {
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

    ResponseEntity<?> act(
            StateChange change,
            Preconditions preconditions,
            DeploymentId id,
            DeploymentAction action,
            DeploymentActionRequest request) {
        Deployment deployment = require(change, id);
        preconditions.require("the deployment " + id, Optional.of(deployment.version()));
        documents.form(request).throwIfAny();
        String caller = Caller.current().name();
        String verb = action.name().toLowerCase(Locale.ROOT);
        String why = caller + " wanted to " + verb + " it"
                + request.reason().map(reason -> ": " + reason).orElse("");
        Deployment next = action.apply(deployment, why, change.now())
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.DEPLOYMENT_NOT_IN_STATE,
                        "%s is %s, which doesn't allow to %s it.".formatted(id, deployment.state(), verb)));
        if (next.equals(deployment)) {
            return answer(deployment);
        }
        Map<String, Object> facts = new HashMap<>(Map.of("action", action.name(), "deployment", id.value()));
        request.reason().ifPresent(reason -> facts.put("reason", reason));
        change.record(JournalEntry.of(EventType.DEPLOYMENT_CHANGED, caller, id + ": " + why)
                .about(deployment.application())
                .with(facts));
        return answer(change.workloads().put(next));
    }

    static List<DeploymentView> of(StateView view, ClusterId application, Optional<DeploymentId> after, int limit) {
        Applications.require(view, application);
        long before = after.map(id -> require(view, id).number()).orElse(Long.MAX_VALUE);
        return view.workloads().deployments(application, before, limit).stream()
                .map(DeploymentView::of)
                .toList();
    }

    /** Of each application, ordered by id. */
    static List<DeploymentView> newest(StateView view) {
        return view.workloads().applications().stream()
                .flatMap(application -> view.workloads().newestDeployment(application.cluster()).stream())
                .map(DeploymentView::of)
                .sorted(Comparator.comparing(DeploymentView::id))
                .toList();
    }

    /** Long work goes on after the answer; where it stands is told at the place that the answer names. */
    private static ResponseEntity<?> answer(Deployment deployment) {
        return ResponseEntity.accepted()
                .header("Location", "/api/v1/deployments/" + deployment.id())
                .eTag(VersionTag.of(deployment.version()))
                .body(DeploymentView.of(deployment));
    }
}
