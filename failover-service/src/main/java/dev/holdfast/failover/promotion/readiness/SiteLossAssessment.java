package dev.holdfast.failover.promotion.readiness;

import dev.holdfast.failover.promotion.model.FailoverReadiness.DataLoss;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.SiteLoss;
import dev.holdfast.failover.promotion.model.SiteLoss.Availability;
import dev.holdfast.failover.promotion.model.SiteLoss.Writes;
import dev.holdfast.failover.promotion.model.StorePlacement;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.policy.FailoverPolicy.OnStandbyLoss;
import dev.holdfast.model.policy.Site;
import dev.holdfast.model.replication.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Predicts the loss of a zone or region by applying the failover predicates to a snapshot without its nodes. */
public record SiteLossAssessment(FailoverConditions conditions) {

    private static final NodeObservation.Freshness UNREACHABLE =
            new NodeObservation.Freshness(Duration.ofDays(365), true);

    private record Outcome(Writes writes, String description) {

        static Outcome blocked(String reason) {
            return new Outcome(Writes.BLOCKED, "writes would stop: " + reason);
        }

        String describe(Site site) {
            return "If " + site + " were lost, " + description;
        }
    }

    /** Describes the losses that the cluster is expected to survive, but that its nodes would not. */
    List<String> risks() {
        List<String> risks = new ArrayList<>();
        for (Site site : sitesToSurvive()) {
            Outcome outcome = outcomeWithout(conditions.nodesIn(site));
            if (outcome.writes() == Writes.BLOCKED) {
                risks.add(outcome.describe(site));
            }
        }
        return risks;
    }

    /** Even without a declaration, a cluster spans regions in order to survive the loss of the primary's region. */
    private List<Site> sitesToSurvive() {
        if (conditions.primaryDomain().isPresent()) {
            return conditions.snapshot().members().stream()
                    .flatMap(member ->
                            conditions.policy().failureDomain().siteOf(member.region(), member.zone()).stream())
                    .distinct()
                    .toList();
        }
        return conditions
                .member(conditions.primary())
                .map(primary -> Site.of(primary.region()))
                .filter(region -> !conditions.lacksQuorumGuarantee()
                        && conditions.snapshot().members().stream().anyMatch(member -> !member.isIn(region)))
                .stream()
                .toList();
    }

    /** Returns each region followed by its zones. */
    public List<SiteLoss> assessAll(ObserverPlacement observers, Optional<StorePlacement> store) {
        Stream<Site> zones = Stream.concat(
                        conditions.snapshot().members().stream(),
                        store.stream().flatMap(placement -> placement.nodes().stream()))
                .map(member -> Site.of(member.region(), member.zone()));
        return Stream.concat(zones, observers.sites())
                .flatMap(site -> Stream.of(Site.of(site.region()), site))
                .distinct()
                .sorted(Comparator.comparing((Site site) -> site.region().value())
                        .thenComparing(site -> site.zone().map(ZoneId::value).orElse("")))
                .map(site -> assess(site, observers.quorumWithout(site), storeWithout(site, store)))
                .toList();
    }

    private static Availability storeWithout(Site site, Optional<StorePlacement> store) {
        return store.map(placement -> placement.survivesLossOf(site) ? Availability.AVAILABLE : Availability.LOST)
                .orElse(Availability.UNKNOWN);
    }

    private SiteLoss assess(Site site, Availability observers, Availability store) {
        List<NodeId> lost = conditions.nodesIn(site);
        boolean losesPrimary = lost.contains(conditions.primary());
        Outcome outcome = outcomeWithout(lost);
        List<String> assumptions = new ArrayList<>();
        if (outcome.writes() == Writes.RESUME || (outcome.writes() == Writes.CONTINUE && conditions.reliesOnLease())) {
            if (store == Availability.LOST) {
                outcome = Outcome.blocked("the store would be unavailable");
            } else if (losesPrimary && observers == Availability.LOST) {
                outcome = Outcome.blocked("too few observers would remain to detect the failure");
            } else {
                if (store == Availability.UNKNOWN) {
                    assumptions.add("the store remains available");
                }
                if (losesPrimary && observers == Availability.UNKNOWN) {
                    assumptions.add("a majority of the observers remains");
                }
                if (losesPrimary && conditions.usesFenceHook()) {
                    assumptions.add("the fence hook succeeds");
                }
            }
        }
        String summary = outcome.describe(site)
                + (assumptions.isEmpty() ? "" : ", provided that " + String.join(" and ", assumptions)) + ".";
        return new SiteLoss(
                site.region(),
                site.zone(),
                lost,
                outcome.writes(),
                dataLoss(site, losesPrimary),
                observers,
                store,
                summary);
    }

    private DataLoss dataLoss(Site site, boolean losesPrimary) {
        if (!losesPrimary && conditions.isPrimaryRunningInEpoch()) {
            return DataLoss.NONE;
        }
        DataLoss loss = new ReadinessAssessment(conditions).dataLoss();
        return loss == DataLoss.NONE && !conditions.isGuaranteedOutside(site) ? DataLoss.POSSIBLE : loss;
    }

    /** Assumes a working control plane. */
    private Outcome outcomeWithout(List<NodeId> lost) {
        if (lost.size() == conditions.snapshot().members().size()) {
            return Outcome.blocked("no node would remain");
        }
        if (!conditions.isPrimaryRunningInEpoch()) {
            return new Outcome(
                    Writes.UNKNOWN,
                    "the outcome would depend on " + conditions.primary()
                            + ", which is not known to be running as the primary");
        }
        Map<NodeId, NodeObservation> reports =
                new HashMap<>(conditions.snapshot().reports());
        reports.replaceAll((node, report) -> lost.contains(node) ? report.with(UNREACHABLE) : report);
        FailoverSnapshot remaining = conditions.snapshot().withReports(reports);
        return lost.contains(conditions.primary())
                ? failoverOutcome(new FailoverConditions(remaining.withFailedPrimary(), conditions.rules()))
                : standbyLossOutcome(new FailoverConditions(remaining, conditions.rules()));
    }

    private static Outcome failoverOutcome(FailoverConditions after) {
        CandidateSelector selector = new CandidateSelector(after);
        Optional<Rejection> rejection =
                after.rejections().automaticFailoverRejection().or(selector::readyStandbysRejection);
        Optional<NodeId> candidate = selector.switchoverCandidates().stream().findFirst();
        if (rejection.isPresent() || candidate.isEmpty()) {
            return Outcome.blocked(rejection.map(Rejection::reason).orElse("no standby could be promoted"));
        }
        return new ReadinessAssessment(after).wouldWaitForStandby(candidate.get())
                ? Outcome.blocked(candidate.get() + " would be promoted, but would have no synchronous standby")
                : new Outcome(Writes.RESUME, "writes would resume on " + candidate.get());
    }

    private static Outcome standbyLossOutcome(FailoverConditions after) {
        if (after.hasEnoughFollowers()) {
            return new Outcome(Writes.CONTINUE, "writes would continue");
        }
        if (after.primaryState().guaranteedAndPotentialStandbys().stream().anyMatch(after::isFollowingPrimary)) {
            return new Outcome(Writes.RESUME, "writes would resume with the remaining standbys");
        }
        return after.policy().onStandbyLoss() == OnStandbyLoss.DEGRADE
                ? new Outcome(Writes.RESUME, "writes would resume without a standby")
                : Outcome.blocked(after.primary() + " would have no synchronous standby");
    }
}
