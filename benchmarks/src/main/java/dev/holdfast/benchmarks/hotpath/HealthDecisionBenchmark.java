package dev.holdfast.benchmarks.hotpath;

import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.health.opinion.NodeCheckState;
import dev.holdfast.health.opinion.OpinionRule;
import dev.holdfast.health.verdict.VerdictDecider;
import dev.holdfast.health.verdict.VerdictDecision;
import dev.holdfast.health.verdict.VerdictSnapshot;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Measures updating an opinion after one check, and deriving a verdict from the opinions of five observers. */
@State(Scope.Thread)
public class HealthDecisionBenchmark {

    private static final int OBSERVERS = 5;

    private static final NodeId NODE = new NodeId("node-1");

    private static final Duration CHECK_DURATION = Duration.ofMillis(2);

    private final List<Observer> observers = IntStream.range(0, OBSERVERS)
            .mapToObj(number -> new Observer(
                    new ObserverId("health-" + number), "place-" + number, OBSERVERS, false, Instant.EPOCH, true))
            .toList();

    private final List<NodeOpinion> opinions = observers.stream()
            .map(observer -> new NodeOpinion(
                    observer.id(),
                    NODE,
                    Opinion.UP,
                    Instant.EPOCH,
                    new ProbeResult(ProbeOutcome.SUCCESS, Instant.EPOCH, CHECK_DURATION, "200 from GET /health")))
            .toList();

    private NodeCheckState nodeCheckState = NodeCheckState.NEW;
    private Duration now = Duration.ZERO;

    @Benchmark
    public Optional<Opinion> opinionStep() {
        now = now.plusSeconds(1);
        nodeCheckState = OpinionRule.applySample(
                nodeCheckState,
                new CheckSample(ProbeOutcome.SUCCESS, now, now.plus(CHECK_DURATION)),
                HealthCheck.DEFAULT);
        return OpinionRule.pendingOpinion(nodeCheckState, HealthCheck.DEFAULT);
    }

    @Benchmark
    public VerdictDecision verdict() {
        return VerdictDecider.decide(new VerdictSnapshot(NODE, Instant.EPOCH, observers, opinions, Optional.empty()));
    }
}
