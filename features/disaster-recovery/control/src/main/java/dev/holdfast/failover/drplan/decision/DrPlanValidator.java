package dev.holdfast.failover.drplan.decision;

import dev.holdfast.api.VisibleText;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.failover.drplan.model.DrillSettings;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.operation.CronSchedules;
import dev.holdfast.platform.store.StateView;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates a plan whose field-level constraints hold. */
public final class DrPlanValidator {

    private static final Duration MAX_WAIT = Duration.ofDays(1);
    private static final int MAX_BODY_LENGTH = 8192;

    private final StateView view;
    private final List<FieldError> errors = new ArrayList<>();

    private DrPlanValidator(StateView view) {
        this.view = view;
    }

    /**
     * Returns the declaration to store, in which masked secrets are replaced by those of {@code stored}.
     *
     * @throws ProblemException {@code validation-failed}, with every invalid field
     */
    public static DrPlanSpec validate(StateView view, DrPlanSpec plan, Optional<DrPlanSpec> stored) {
        DrPlanValidator validator = new DrPlanValidator(view);
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < plan.steps().size(); i++) {
            DrStep step = plan.steps().get(i);
            String field = "steps[" + i + "]";
            validator.require(ids.add(step.id()), field + ".id", "must be unique (got " + step.id() + " again)");
            validator.checkStep(field, step, plan);
        }
        DrPlanSpec kept = SecretFields.keep(plan, stored, (field, message) -> validator.require(false, field, message));
        validator.checkSchedules(plan.drills().schedules());
        List<FieldError> errors = validator.errors;
        if (!errors.isEmpty()) {
            String detail = errors.size() == 1
                    ? errors.getFirst().field() + ": " + errors.getFirst().message()
                    : errors.size() + " fields are invalid; see errors.";
            throw new ProblemException(ProblemCode.VALIDATION_FAILED, detail, errors);
        }
        // Throws if the dependencies form a cycle.
        PlanRun.orderedSteps(plan);
        return kept;
    }

    /** Returns what is wrong with the resources that a valid step names. They can be deleted after the declaration. */
    static List<String> brokenReferences(StateView view, DrStep step) {
        DrPlanValidator validator = new DrPlanValidator(view);
        validator.checkAction(step.kind().field(), step);
        return validator.errors.stream()
                .map(error -> error.field() + ": " + error.message() + ".")
                .toList();
    }

    private static Optional<URI> parseUrl(String url) {
        try {
            return Optional.of(URI.create(url)).filter(uri -> uri.getHost() != null);
        } catch (IllegalArgumentException e) {
            // Reported as a violation of the field.
            return Optional.empty();
        }
    }

    private void checkStep(String field, DrStep step, DrPlanSpec plan) {
        step.dependsOn().orElse(List.of()).stream()
                .filter(id -> plan.step(id).isEmpty())
                .findFirst()
                .ifPresent(id -> errors.add(new FieldError(
                        field + ".dependsOn",
                        "must name steps of this plan (got " + VisibleText.sanitize(id, 63) + ")")));
        if (step.declaredKinds().size() == 1) {
            checkAction(field + "." + step.kind().field(), step);
        } else {
            errors.add(new FieldError(
                    field,
                    "must set exactly one of %s (got %s)"
                            .formatted(fields(List.of(DrStep.Kind.values())), fields(step.declaredKinds()))));
        }
    }

    private static String fields(List<DrStep.Kind> kinds) {
        return kinds.isEmpty() ? "none" : kinds.stream().map(DrStep.Kind::field).collect(Collectors.joining(", "));
    }

    private void checkAction(String field, DrStep step) {
        step.promotion().ifPresent(promotion -> checkPromotion(field, promotion, step.kind()));
        step.evacuation().ifPresent(evacuation -> checkEvacuation(field, evacuation));
        step.routingControl().ifPresent(routing -> checkRouting(field, routing));
        step.restore().ifPresent(restore -> checkRestore(field, restore));
        step.scale().ifPresent(scale -> {
            cluster(field + ".application", scale.application());
            checkRegion(field + ".region", scale.region());
        });
        step.http()
                .ifPresent(call -> require(
                        parseUrl(call.url())
                                .filter(uri -> uri.getRawUserInfo() == null && uri.getRawQuery() == null)
                                .isPresent(),
                        field + ".url",
                        "must have a host but no user, password or query, because every API reader can see it; put"
                                + " secrets in authorization"));
        step.http()
                .flatMap(DrStep.HttpCall::body)
                .map(HoldfastJson.jsonMapper()::writeValueAsString)
                .ifPresent(json -> require(
                        json.length() <= MAX_BODY_LENGTH && !json.contains("\\u0000"),
                        field + ".body",
                        "must have at most %d characters as JSON, and no NUL character (got %d)"
                                .formatted(MAX_BODY_LENGTH, json.length())));
        step.delay()
                .ifPresent(delay -> require(
                        delay.isPositive()
                                && delay.compareTo(MAX_WAIT) <= 0
                                && delay.compareTo(step.effectiveTimeout()) <= 0,
                        field,
                        "must be positive, and must not exceed 24h or the step's timeout (got "
                                + Durations.format(delay) + ")"));
    }

    private void checkPromotion(String field, DrStep.Promotion promotion, DrStep.Kind kind) {
        require(
                kind == DrStep.Kind.FAILOVER || !promotion.allowDataLoss(),
                field + ".allowDataLoss",
                "applies only to a failover, because a switchover loses no data");
        require(
                promotion.target().isEmpty() || promotion.region().isEmpty(),
                field + ".region",
                "must not be set together with target");
        cluster(field + ".cluster", promotion.cluster()).ifPresent(cluster -> {
            require(
                    cluster.spec().hasPrimary(),
                    field + ".cluster",
                    "must be an active-passive cluster (got " + cluster.id() + ")");
            promotion.target().ifPresent(node -> checkNode(field + ".target", node, cluster.id()));
            promotion
                    .region()
                    .ifPresent(region -> require(
                            view.nodesOf(cluster.id()).stream()
                                    .anyMatch(node -> node.region().equals(region)),
                            field + ".region",
                            "must be a region in which cluster %s has a node (got %s)"
                                    .formatted(cluster.id(), region)));
        });
    }

    private void checkEvacuation(String field, DrStep.Evacuation evacuation) {
        checkRegion(field + ".region", evacuation.region());
        evacuation
                .stages()
                .ifPresent(stages -> require(
                        stages.getLast() == RoutingControl.FULL_SHARE
                                && stages.equals(
                                        stages.stream().distinct().sorted().toList()),
                        field + ".stages",
                        "must increase and end at 100 (got " + stages + ")"));
    }

    private void checkRouting(String field, DrStep.Routing routing) {
        checkRegion(field + ".control", routing.control().region());
        routing.control().cluster().ifPresent(cluster -> cluster(field + ".control", cluster));
        require(
                routing.share().isEmpty()
                        || (routing.state() == ControlState.ON
                                && routing.control().cluster().isEmpty()),
                field + ".share",
                "applies only to the control of an entire region, with the state ON");
    }

    private void checkRestore(String field, DrStep.Restore restore) {
        String origin = field + (restore.source().isPresent() ? ".source" : ".cluster");
        cluster(origin, restore.origin())
                .ifPresent(cluster -> require(
                        cluster.spec().backup().isPresent(),
                        origin,
                        "must be a cluster with backups; declare backup for " + cluster.id()));
        if (restore.source().isPresent()) {
            cluster(field + ".cluster", restore.cluster());
        }
        restore.node().ifPresent(node -> checkNode(field + ".node", node, restore.cluster()));
        restore.target().conflict().ifPresent(conflict -> errors.add(new FieldError(field + ".target", conflict)));
        require(
                restore.confirm().isPresent() || view.primary(restore.cluster()).isEmpty(),
                field + ".confirm",
                "must be \"%s\", because the restore replaces all data of this cluster".formatted(restore.cluster()));
        restore.confirm()
                .ifPresent(confirm -> require(
                        confirm.equals(restore.cluster()),
                        field + ".confirm",
                        "must equal cluster, %s (got %s)".formatted(restore.cluster(), confirm)));
    }

    private void checkSchedules(List<DrillSettings.Schedule> schedules) {
        Set<DrillMode> modes = EnumSet.noneOf(DrillMode.class);
        for (int i = 0; i < schedules.size(); i++) {
            DrillSettings.Schedule schedule = schedules.get(i);
            String field = "drills.schedules[" + i + "].";
            require(modes.add(schedule.mode()), field + "mode", "must be unique (got " + schedule.mode() + " again)");
            checkSyntax(field + "cron", () -> CronSchedules.parse(schedule.cron()));
            checkSyntax(field + "timeZone", () -> CronSchedules.parseZone(schedule.timeZone()));
        }
    }

    private void checkSyntax(String field, Runnable parser) {
        try {
            parser.run();
        } catch (IllegalArgumentException e) {
            errors.add(new FieldError(field, String.valueOf(e.getMessage())));
        }
    }

    private Optional<Cluster> cluster(String field, ClusterId id) {
        Optional<Cluster> cluster = view.cluster(id);
        require(cluster.isPresent(), field, "cluster " + id + " is not declared");
        return cluster;
    }

    private void checkRegion(String field, RegionId id) {
        require(view.region(id).isPresent(), field, "region " + id + " is not declared");
    }

    private void checkNode(String field, NodeId id, ClusterId cluster) {
        require(
                view.node(id).filter(node -> node.cluster().equals(cluster)).isPresent(),
                field,
                "must be a node of cluster " + cluster + " (got " + id + ")");
    }

    private void require(boolean condition, String field, String message) {
        if (!condition) {
            errors.add(new FieldError(field, message));
        }
    }
}
