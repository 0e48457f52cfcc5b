package dev.holdfast.gateway.control.status;

import dev.holdfast.api.gateway.PrimaryStatus;
import dev.holdfast.gateway.control.status.StatusView.ClusterStatus;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.replication.Hold;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A risk of a cluster that a gateway knows even while the control services are down.
 *
 * @param summary what is wrong, as a phrase about the cluster
 * @param remedy suggested operator action. May be empty.
 * @param rule alert rule that reports the same risk, if any
 * @param critical whether clients are affected
 */
public record ClusterWarning(String summary, String remedy, Optional<AlertType> rule, boolean critical) {

    private ClusterWarning(String summary, String remedy) {
        this(summary, remedy, Optional.empty(), false);
    }

    static List<ClusterWarning> allOf(ClusterStatus cluster) {
        List<ClusterWarning> warnings = new ArrayList<>();
        cluster.primary().ifPresent(primary -> warnings.addAll(ofPrimary(cluster, primary)));
        String describe = "See `holdfast describe cluster " + cluster.id() + "`.";
        if (cluster.panic()) {
            warnings.add(new ClusterWarning(
                    "too few nodes are available, so the gateway routes to all of them (panic mode)", describe));
        } else if (cluster.down()) {
            warnings.add(new ClusterWarning(
                    "no node is serving, so its requests fail", describe, Optional.of(AlertType.CLUSTER_DOWN), true));
        }
        cluster.spares()
                .filter(spares -> spares.shortfall() > 0)
                .ifPresent(spares -> warnings.add(
                        new ClusterWarning("serving nodes are short by " + spares.shortfall(), "Add a spare.")));
        cluster.lostDependency()
                .ifPresent(other -> warnings.add(new ClusterWarning("its dependency " + other + " is down", "")));
        return warnings;
    }

    private static List<ClusterWarning> ofPrimary(ClusterStatus cluster, PrimaryStatus primary) {
        List<ClusterWarning> warnings = new ArrayList<>();
        primary.blocked()
                .ifPresent(blocked -> warnings.add(new ClusterWarning(
                        "failover is blocked: " + blocked.reason(),
                        blocked.remedy(),
                        Optional.of(AlertType.FAILOVER_BLOCKED),
                        true)));
        primary.paused()
                .ifPresent(pause -> warnings.add(new ClusterWarning(
                        "automatic failover was paused by " + pause.by() + ": " + pause.reason(),
                        "Run `holdfast resume " + cluster.id() + "` when the reason no longer applies.")));
        primary.scheduled()
                .ifPresent(scheduled -> warnings.add(
                        new ClusterWarning(scheduled.by() + " has scheduled a switchover for " + scheduled.at(), "")));
        primary.servedBy()
                .ifPresent(other -> warnings.add(new ClusterWarning(
                        "it rejects writes, and its listeners lead to cluster " + other + " since an upgrade", "")));
        for (Hold hold : primary.holds()) {
            effectOf(hold, primary)
                    .ifPresent(effect -> warnings.add(new ClusterWarning(
                            effect + ": " + hold.reason(),
                            "See `holdfast describe operation " + hold.operation() + "`.",
                            Optional.empty(),
                            hold.type() == Hold.Type.WRITES_PAUSED)));
        }
        primary.durabilityRisks()
                .forEach(risk -> warnings.add(new ClusterWarning("durability is at risk: " + risk, "")));
        return warnings;
    }

    /** Returns empty for a hold that restricts nothing, or whose effect the warning about the listeners states. */
    private static Optional<String> effectOf(Hold hold, PrimaryStatus primary) {
        return switch (hold.type()) {
            case KEEP_PRIMARY -> Optional.of("switchovers are held");
            case KEEP_RUNNING -> Optional.of("switchovers and restarts of the primary are held");
            case WRITES_PAUSED -> Optional.of("writes are paused");
            case WRITES_FENCED -> primary.servedBy().isPresent() ? Optional.empty() : Optional.of("it rejects writes");
            case EXTERNAL_RESTART, SYNCHRONIZE_SLOTS, UNKNOWN -> Optional.empty();
        };
    }
}
