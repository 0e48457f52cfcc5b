package dev.holdfast.failover.spare;

import dev.holdfast.failover.webhook.HookAction;
import dev.holdfast.failover.webhook.ServiceCalls.Answer;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.SpareWork;
import dev.holdfast.model.replication.SpareWork.Rejoin;
import dev.holdfast.model.replication.SpareWork.Step;
import dev.holdfast.model.replication.SpareWork.Takeover;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.SpareSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every fact that a decision on a cluster's spares rests on.
 *
 * @param now by the store's clock
 * @param required how many nodes have to take traffic
 * @param stabilisation how long a node that came back has to be healthy before a spare is released for it
 * @param paused nothing begins by itself, here or anywhere
 * @param service what is known of whom webhooks ask
 */
record SpareSnapshot(
        Instant now,
        int required,
        Duration stabilisation,
        List<Member> members,
        ClusterSpares stored,
        boolean paused,
        Service service) {

    /** A node that was deleted is declared again within days, if ever: a machine that has to be replaced takes so long. */
    private static final Duration LONGEST_ABSENCE = Duration.ofDays(7);

    SpareSnapshot {
        members = List.copyOf(members);
    }

    /**
     * A node as far as spares are concerned.
     *
     * @param priority the higher, the rather it is activated
     * @param inService no operator took it out of service; that its region is off doesn't count, for Holdfast turns regions off too
     * @param unhealthy by the last decision of a quorum, or it was and hasn't joined again
     */
    record Member(
            NodeId id,
            int priority,
            boolean spare,
            State state,
            Optional<Instant> healthySince,
            boolean inService,
            boolean unhealthy) {

        boolean isServing() {
            return state == State.SERVING;
        }

        /** Whether it serves, and has been healthy for so long. */
        boolean isStable(Instant now, Duration stabilisation) {
            return isServing()
                    && healthySince
                            .filter(since -> !since.plus(stabilisation).isAfter(now))
                            .isPresent();
        }
    }

    /**
     * What is known of the service that is told which nodes are active.
     *
     * @param webhook empty where nobody is told
     * @param drainTimeout how long a spare that is released has to finish its requests
     * @param answers the newest to what was asked from here
     */
    record Service(Optional<WebhookSettings> webhook, Duration drainTimeout, Map<Question, Answer> answers) {

        static final Service NONE = new Service(Optional.empty(), Duration.ZERO, Map.of());

        Service {
            answers = Map.copyOf(answers);
        }

        Optional<Answer> answer(Question question) {
            return Optional.ofNullable(answers.get(question));
        }

        /** Whether it has a hook for that, and hasn't said that it has come about. */
        private boolean owes(Question question) {
            return webhook.flatMap(question.action()::url).isPresent()
                    && answer(question).filter(Answer::done).isEmpty();
        }
    }

    /** What the service is to do with a node, for the takeover or release of that epoch. */
    record Question(NodeId node, HookAction action, long epoch) {

        static Question of(Rejoin rejoin) {
            return new Question(rejoin.node(), HookAction.REJOIN, rejoin.epoch());
        }
    }

    /** What a node could do, whether it is needed or not. */
    enum State {
        /** It takes traffic if it is led to it. */
        SERVING,
        /** It is wanted, was never found unhealthy, and hasn't joined yet: no reason to put another in its place. */
        JOINING,
        /**
         * It is unhealthy by the last decision of a quorum, or was and hasn't joined again, which may take for ever; or an
         * operator took it out of service, or its region.
         */
        AWAY
    }

    static SpareSnapshot of(Instant now, ClusterState.Members cluster, boolean pausedEverywhere) {
        ClusterSettings settings = cluster.cluster().settings();
        SpareSettings spares = settings.spares().orElse(SpareSettings.DEFAULT);
        int regular = (int) cluster.nodes().stream()
                .filter(node -> !node.failover().spare())
                .count();
        ClusterSpares stored = cluster.spares().orElseGet(() -> first(cluster.cluster()));
        return new SpareSnapshot(
                now,
                spares.required().orElse(regular),
                spares.stabilisation(),
                cluster.nodes().stream().map(node -> member(node, cluster)).toList(),
                stored,
                pausedEverywhere || stored.paused().isPresent(),
                new Service(settings.webhook(), settings.drainTimeout(), Map.of()));
    }

    /** Its epoch is higher than any in which nodes obeyed a cluster of this id that was deleted. */
    private static ClusterSpares first(Cluster cluster) {
        return ClusterSpares.none(cluster.id()).withEpoch(cluster.version().value());
    }

    SpareSnapshot knowing(Map<Question, Answer> answers) {
        return new SpareSnapshot(
                now,
                required,
                stabilisation,
                members,
                stored,
                paused,
                new Service(service.webhook(), service.drainTimeout(), answers));
    }

    Optional<Member> member(NodeId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** What the service is to be asked now. */
    List<Question> questions() {
        SpareWork work = stored.work();
        return Stream.concat(
                        work.takeovers().stream().map(this::owedTo),
                        work.rejoining().stream().filter(this::isDue).map(this::owedTo))
                .flatMap(Optional::stream)
                .toList();
    }

    /** What the service has yet to do for the step of the takeover to be over; empty when it is. */
    Optional<Question> owedTo(Takeover takeover) {
        long epoch = takeover.epoch();
        Optional<Question> question = switch (takeover.step()) {
            case FENCING ->
                takeover.lost()
                        .filter(lost -> member(lost).filter(this::isLost).isPresent())
                        .map(lost -> new Question(lost, HookAction.FENCE, epoch));
            case PROMOTING -> Optional.of(new Question(takeover.spare(), HookAction.PROMOTE, epoch));
            case VERIFYING -> Optional.of(new Question(takeover.spare(), HookAction.VERIFY, epoch));
        };
        return question.filter(service::owes);
    }

    /**
     * Whether it was lost by itself, and nobody has seen to it that it does nothing any more. Who was to be fenced stays lost until
     * the service has taken it back, however healthy it is.
     */
    private boolean isLost(Member member) {
        return member.inService()
                && (member.unhealthy()
                        || stored.work().rejoining().stream().map(Rejoin::node).anyMatch(member.id()::equals));
    }

    /** Whether the service has yet to take the node back; empty when it has, or the node has been gone for too long. */
    Optional<Question> owedTo(Rejoin rejoin) {
        boolean mayComeBack =
                member(rejoin.node()).isPresent() || now.isBefore(rejoin.due().plus(LONGEST_ABSENCE));
        return Optional.of(Question.of(rejoin)).filter(question -> mayComeBack && service.owes(question));
    }

    /** Whether the service may have to be told anything now. Of nodes that are gone nobody is told. */
    boolean hasWork() {
        SpareWork work = stored.work();
        return !work.takeovers().isEmpty()
                || !work.hooks().isEmpty()
                || work.rejoining().stream()
                        .anyMatch(rejoin -> member(rejoin.node()).isPresent());
    }

    /** A lost node may come back once a spare has its place, or can't take it. */
    private boolean isDue(Rejoin rejoin) {
        return !now.isBefore(rejoin.due())
                && member(rejoin.node()).filter(Member::inService).isPresent()
                && stored.work().takeovers().stream()
                        .filter(takeover -> takeover.lost().equals(Optional.of(rejoin.node())))
                        .allMatch(takeover -> takeover.step() != Step.FENCING
                                && takeover.blocked().isPresent());
    }

    private static Member member(Node node, ClusterState.Members cluster) {
        ClusterSettings settings = cluster.cluster().settings();
        Optional<NodeHealth> health = cluster.healthOf(node.id());
        boolean isDown = health.filter(known -> known.decided().isPresent() && !known.routable())
                .isPresent();
        return new Member(
                node.id(),
                node.failover().priority(),
                node.failover().spare(),
                cluster.isOff(node) ? State.AWAY : state(node, settings, health),
                health.filter(NodeHealth::routable).map(NodeHealth::since),
                node.adminState() == AdminState.ENABLED,
                isDown || hasYetToJoinAgain(node, settings, health));
    }

    private static boolean hasYetToJoinAgain(Node node, ClusterSettings settings, Optional<NodeHealth> health) {
        return health.filter(known -> known.incarnation() > 0).isPresent()
                && node.phase(settings, health) != NodePhase.SERVING;
    }

    private static State state(Node node, ClusterSettings settings, Optional<NodeHealth> health) {
        if (node.takesTraffic(settings, health)) {
            return State.SERVING;
        }
        boolean isWanted = node.adminState() == AdminState.ENABLED && node.weight() > 0;
        boolean isJoining = node.phase(settings, health) != NodePhase.SERVING;
        return isWanted && isJoining && !hasYetToJoinAgain(node, settings, health) ? State.JOINING : State.AWAY;
    }
}
