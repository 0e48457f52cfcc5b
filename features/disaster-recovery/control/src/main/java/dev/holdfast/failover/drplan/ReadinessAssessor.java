package dev.holdfast.failover.drplan;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.backup.BackupStatus;
import dev.holdfast.failover.drplan.decision.ReadinessRules;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.DrPlanReadiness.Check;
import dev.holdfast.failover.drplan.model.DrPlanReadiness.CheckType;
import dev.holdfast.failover.drplan.model.DrPlanReadiness.Status;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/** Collects the evidence for {@link ReadinessRules}. Calls agents and region-service, so never use it in a transaction. */
public record ReadinessAssessor(
        ClusterStateStore store,
        FailoverCommands failovers,
        Function<ClusterId, BackupStatus> backups,
        ServiceReplicas<RegionServiceApi> regionService) {

    public DrPlanReadiness assess(DrPlanSpec plan) {
        return assess(plan, plan.steps());
    }

    /** Assesses some of the plan's steps. */
    public DrPlanReadiness assess(DrPlanSpec plan, List<DrStep> steps) {
        List<Check> checks = steps.stream()
                .flatMap(step -> check(new ReadinessRules(plan, step)).stream())
                .toList();
        return DrPlanReadiness.of(checks, store.read(StateView::now));
    }

    private List<Check> check(ReadinessRules rules) {
        Optional<Check> broken = store.read(rules::references);
        if (broken.isPresent()) {
            return List.of(broken.get());
        }
        DrStep step = rules.step();
        List<Check> checks = new ArrayList<>();
        step.promotion().map(DrStep.Promotion::cluster).ifPresent(cluster -> {
            checks.add(judge(rules, CheckType.FAILOVER, () -> failovers.assessReadiness(cluster), rules::failover));
            if (store.read(view -> view.cluster(cluster))
                    .filter(found -> found.spec().hasAgents())
                    .isPresent()) {
                checks.add(judge(rules, CheckType.LAG, () -> failovers.queryReplication(cluster), rules::lag));
            }
        });
        step.restore()
                .ifPresent(restore -> checks.add(judge(
                        rules, CheckType.BACKUP_AGE, () -> backups.apply(restore.origin()), (view, status) -> {
                            // A restore uses the second repository if the first is lost.
                            BackupStatus.RepositoryStatus usable =
                                    status.repositories().values().iterator().next();
                            if (status.archivedUntil().isEmpty()) {
                                usable = status.secondRepository().orElse(usable);
                            }
                            return rules.backups(
                                    view.now(), usable.backups(), usable.archivedUntil(), status.problems());
                        })));
        step.scale()
                .ifPresent(scale -> checks.add(judge(
                        rules,
                        CheckType.REFERENCES,
                        () -> regionService.call(api -> api.scale(scale.application(), scale.region())),
                        (_, _) -> rules.check(
                                CheckType.REFERENCES,
                                Status.READY,
                                "Application %s is declared in region %s."
                                        .formatted(scale.application(), scale.region())))));
        rules.drainedControl()
                .ifPresent(control -> checks.add(judge(
                        rules,
                        CheckType.CAPACITY,
                        () -> regionService.call(api -> api.regionStatus(control.region())),
                        rules::capacity)));
        return List.copyOf(checks);
    }

    private <E> Check judge(
            ReadinessRules rules, CheckType type, Supplier<E> query, BiFunction<StateView, E, Check> rule) {
        try {
            E evidence = query.get();
            return store.read(view -> rule.apply(view, evidence));
        } catch (ProblemException e) {
            return rules.check(type, e.code().status() >= 500 ? Status.UNKNOWN : Status.NOT_READY, e.detail());
        } catch (RestClientException e) {
            boolean missing = e instanceof RestClientResponseException response
                    && response.getStatusCode().isSameCodeAs(HttpStatus.NOT_FOUND);
            return rules.check(
                    type, missing ? Status.NOT_READY : Status.UNKNOWN, "The query failed: " + CallFailures.describe(e));
        }
    }
}
