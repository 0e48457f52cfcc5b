package dev.holdfast.failover.promotion;

import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.Reign;
import dev.holdfast.model.replication.Servicing;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the nodes are to be told, given a record that is in the store. */
record FailoverOrders(Situation situation) {

    List<Order> orders() {
        List<Order> orders = new ArrayList<>();
        if (situation.refusalToRely().isPresent()) {
            return orders;
        }
        switch (situation.record().phase()) {
            case FENCING -> fencing(orders);
            case PROMOTING -> promoting(orders);
            case VERIFYING -> {
                keeping(orders);
                // A row may wait for the very settings that are being changed.
                if (orders.stream().noneMatch(Order.Synchronise.class::isInstance)) {
                    orders.add(new Order.Verify(situation.primary(), number()));
                }
            }
            case STEADY, SUSPECTED, BLOCKED, REPOINTING, RECOVERING -> {
                if (situation.reign().confirmed()) {
                    keeping(orders);
                } else {
                    resumeUnseenPrimary(orders);
                }
            }
        }
        return orders;
    }

    private OrderNumber number() {
        return situation.record().number();
    }

    private void fencing(List<Order> orders) {
        if (situation.isSwitchover()) {
            orders.addAll(new Succession(situation).orders());
            return;
        }
        if (situation.isByFence()) {
            orders.add(new Order.Fence(situation.primary(), number(), Order.Mode.IMMEDIATE));
            return;
        }
        boolean waitsForLease = situation.restsOnLease() && !situation.isHarmless();
        if (waitsForLease) {
            // One that doesn't run is kept from being started, which makes it harmless at once.
            situation
                    .fresh(situation.primary())
                    .filter(report -> report.isDown() || situation.isPrimaryStuck())
                    .ifPresent(report -> orders.add(new Order.Fence(report.node(), number(), Order.Mode.IMMEDIATE)));
        }
        // While the lease runs the standbys go on receiving: what arrives is not lost.
        Set<NodeId> toDetach = new HashSet<>(waitsForLease ? Set.of() : situation.counted());
        if (!situation.reign().confirmed()) {
            toDetach.add(situation.primary());
        }
        for (Member member : situation.snapshot().members()) {
            NodeId node = member.id();
            boolean leadsNoMore = !node.equals(situation.primary())
                    && situation.newest(node).filter(AgentReport::isPrimary).isPresent();
            if (leadsNoMore) {
                orders.add(new Order.Fence(node, number(), Order.Mode.IMMEDIATE));
            } else if (toDetach.contains(node)) {
                new CatchUp(situation).order(node).ifPresent(orders::add);
            }
        }
    }

    /**
     * The old primary is harmless already; stopping it now ends the sessions that wait on it in vain. The others get ready to
     * follow the candidate, and do so once it is primary, if by that nothing can be confused: when no timeline of the number
     * that it opens can have been opened before. Nodes of a service are told to only once there is a new one.
     */
    private void promoting(List<Order> orders) {
        Optional<AgentReport> candidate = situation.fresh(situation.primary());
        candidate.ifPresent(report -> lease(orders, report));
        if (situation.reign().lease().isEmpty()
                || candidate.filter(this::hasLease).isPresent()) {
            orders.add(new Order.Promote(
                    situation.primary(), number(), situation.reign().wanted()));
        }
        for (NodeId node : situation.others()) {
            boolean mayLead = situation
                            .record()
                            .handover()
                            .filter(handover -> handover.former().equals(node))
                            .isPresent()
                    || situation.newest(node).filter(AgentReport::isPrimary).isPresent();
            if (mayLead) {
                if (!situation.isFenced(node)) {
                    orders.add(new Order.Fence(node, number(), Order.Mode.IMMEDIATE));
                }
            } else if (!situation.isByFence()
                    && situation.reign().opensNewTimeline()
                    && situation.fresh(node).isPresent()
                    && !situation.follows(node)
                    && !situation.record().doubtful().contains(node)) {
                orders.add(new Order.Follow(node, number(), situation.primary()));
            }
        }
    }

    /**
     * The designated node did become primary, unseen: it is the only one there can be, and has to take up the epoch. Until it
     * is found to be well, it keeps its lease.
     */
    private void resumeUnseenPrimary(List<Order> orders) {
        situation
                .fresh(situation.primary())
                .filter(report -> report.role() == AgentReport.Role.PRIMARY)
                .ifPresent(report -> {
                    if (report.isDown() || !situation.isOfEpoch(report)) {
                        resume(orders, report);
                    } else {
                        lease(orders, report);
                    }
                });
    }

    private void resume(List<Order> orders, AgentReport report) {
        if (report.isPrimary() && !situation.isOfEpoch(report)) {
            // First of all: its agent may be about to stop it, by an order of the epoch before.
            orders.add(new Order.Resume(report.node(), number()));
            return;
        }
        lease(orders, report);
        RollbackCheck rollback = new RollbackCheck(situation);
        if ((situation.reign().lease().isEmpty() || hasLease(report)) && !rollback.mustWait()) {
            orders.add(new Order.Resume(report.node(), number(), rollback.minimumPosition()));
        }
    }

    /** A lease is granted anew when a quarter of it is over: several grants may get lost. */
    private void lease(List<Order> orders, AgentReport report) {
        situation.reign().lease().ifPresent(lease -> {
            Duration declared = situation.policy().timing().lease();
            Duration granted = declared.compareTo(lease.longest()) < 0 ? declared : lease.longest();
            boolean due = report.exposure()
                    .lease()
                    .filter(left -> left.compareTo(granted.multipliedBy(3).dividedBy(4)) >= 0)
                    .isEmpty();
            if (due) {
                orders.add(new Order.Lease(
                        report.node(),
                        number(),
                        report.clock().instance(),
                        report.clock().reading().plus(granted)));
            }
        });
    }

    private boolean hasLease(AgentReport report) {
        return situation.isOfEpoch(report)
                && report.exposure().lease().filter(Duration::isPositive).isPresent();
    }

    private void keeping(List<Order> orders) {
        Optional<AgentReport> primary = situation.fresh(situation.primary());
        primary.ifPresent(report -> keepPrimary(orders, report));
        new ParameterRollout(situation).order().ifPresent(orders::add);
        for (NodeId node : situation.others()) {
            if (situation.fresh(node).isEmpty()) {
                continue;
            }
            Optional<Servicing.Restart> restart = situation.record().servicing().orderedRestart(node);
            if (situation.record().doubtful().contains(node)) {
                if (NodeServicing.mayBeCloned(situation, node)) {
                    orders.add(new Order.Reinitialise(
                            node, number(), situation.primary(), NodeServicing.cloneSince(situation.record(), node)));
                }
            } else if (restart.isPresent()) {
                // What doesn't follow while it restarts is not told to: that would call the restart off.
                orders.add(new Order.Restart(node, number(), restart.get().id()));
            } else if (!situation.follows(node)) {
                orders.add(new Order.Follow(node, number(), situation.primary()));
            }
        }
    }

    /** Slots of nodes that are none of the cluster's any more, and that no write waits for: they keep log for nobody. */
    private Set<String> strays(AgentReport primary) {
        Set<NodeId> kept = new HashSet<>(situation.others());
        kept.addAll(situation.reign().claimed().standbys());
        kept.addAll(situation.reign().wanted().standbys());
        Set<String> strays = new HashSet<>(primary.upkeep().slots());
        kept.forEach(node -> strays.remove(SlotName.of(node)));
        return strays;
    }

    private void keepPrimary(List<Order> orders, AgentReport report) {
        boolean older = report.accepted().epoch() < number().epoch();
        // Somebody has restarted it while it was marked as a standby: nothing else would ever make it a primary again.
        boolean demoted = report.role() == AgentReport.Role.STANDBY;
        // An agent restarts once for each order: a server that has exited since has to be started otherwise.
        Optional<Servicing.Restart> restart = situation
                .record()
                .servicing()
                .orderedRestart(report.node())
                .filter(ordered -> situation.isPrimaryBeingRestarted());
        if (restart.isPresent()) {
            lease(orders, report);
            orders.add(new Order.Restart(report.node(), number(), restart.get().id()));
        } else if (report.isDown() || older || demoted) {
            resume(orders, report);
        } else {
            lease(orders, report);
        }
        Reign reign = situation.reign();
        boolean told = report.accepted().compareTo(new OrderNumber(number().epoch(), reign.wantedStep())) >= 0
                && report.sender()
                        .filter(sender -> sender.inForce().equals(reign.wanted()))
                        .isPresent();
        if (report.isPrimary() && !told) {
            orders.add(new Order.Synchronise(report.node(), number(), reign.wanted()));
        }
        Set<String> strays = strays(report);
        if (situation.record().phase() == FailoverPhase.STEADY && report.isPrimary() && !strays.isEmpty()) {
            orders.add(new Order.DropSlots(report.node(), number(), strays));
        }
        if (reign.lease().isEmpty() && report.isLeased()) {
            orders.add(new Order.Release(report.node(), number()));
        }
    }
}
