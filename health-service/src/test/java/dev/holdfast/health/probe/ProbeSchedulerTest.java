package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HealthCheckBuilder;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.traffic.NodeTls;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Tests the scheduling of checks in virtual time. */
class ProbeSchedulerTest {

    private static final Duration INTERVAL = HealthCheck.DEFAULT.interval();

    private static final NodeId NODE = new NodeId("shop-1");

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<CheckSample> samples = new ArrayList<>();
    private final List<Endpoint> sampleAddresses = new ArrayList<>();
    private final Map<NodeId, List<Duration>> startsByNode = new HashMap<>();
    private HealthCheck check = HealthCheck.DEFAULT;
    private Duration latency = Duration.ofMillis(2);
    private Duration clockJump = Duration.ZERO;
    private int inFlight;
    private int maxInFlight;
    private int newConnectionChecks;

    private final ProbeScheduler scheduler = new ProbeScheduler(
            new Prober() {
                @Override
                public Mono<ProbeResult> probe(CheckTarget target) {
                    return ProbeSchedulerTest.this.probe(target);
                }

                @Override
                public Mono<ProbeResult> probeOnNewConnection(CheckTarget target) {
                    newConnectionChecks++;
                    return probe(target);
                }
            },
            new CheckListener() {
                @Override
                public void onTargetsChanged(Map<NodeId, CheckTarget> targets) {}

                @Override
                public Duration onCheckCompleted(CheckTarget target, CheckSample sample, ProbeResult result) {
                    samples.add(sample);
                    sampleAddresses.add(target.address());
                    return target.check().interval();
                }

                @Override
                public void onTick(Duration now) {}
            },
            time,
            () -> time.now(TimeUnit.NANOSECONDS) + clockJump.toNanos(),
            () -> Instant.EPOCH,
            new Random(4),
            new ProbeMetrics(meters));

    private ProbeOutcome outcome = ProbeOutcome.SUCCESS;

    private boolean conclusive = true;

    private Mono<ProbeResult> probe(CheckTarget target) {
        return Mono.defer(() -> {
            startsByNode
                    .computeIfAbsent(target.node(), node -> new ArrayList<>())
                    .add(now());
            maxInFlight = Math.max(maxInFlight, ++inFlight);
            return Mono.delay(latency, time)
                    .doOnNext(done -> inFlight--)
                    .filter(done -> conclusive)
                    .map(done -> new ProbeResult(outcome, Instant.EPOCH, latency, "simulated"));
        });
    }

    @Test
    void startsChecksEarlyByAtMostJitterAndNeverLate() {
        setTargets(NODE);
        time.advanceTimeBy(Duration.ofMinutes(5));
        List<Duration> starts = starts();
        assertThat(starts).hasSizeGreaterThan(300);
        assertThat(starts.getFirst()).isLessThanOrEqualTo(INTERVAL);
        for (int i = 1; i < starts.size(); i++) {
            assertThat(starts.get(i).minus(starts.get(i - 1))).isBetween(Duration.ofMillis(900), INTERVAL);
        }
    }

    @Test
    void discardsInconclusiveCheckAndKeepsSchedule() {
        conclusive = false;
        setTargets(NODE);
        time.advanceTimeBy(Duration.ofSeconds(10));
        assertThat(starts()).hasSizeBetween(9, 11);
        assertThat(samples).isEmpty();
        conclusive = true;
        time.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(samples).isNotEmpty();
    }

    @Test
    void spreadsFirstChecksOverInterval() {
        setTargets(nodes(1_000));
        time.advanceTimeBy(INTERVAL);
        assertThat(startsByNode).hasSize(1_000);
        Map<Long, Long> perTenth = startsByNode.values().stream()
                .collect(Collectors.groupingBy(starts -> starts.getFirst().toMillis() / 100, Collectors.counting()));
        assertThat(perTenth.values()).allSatisfy(count -> assertThat(count).isBetween(50L, 200L));
    }

    @Test
    void batchesChecksDueAtNearlySameTime() {
        setTargets(nodes(5_000));
        time.advanceTimeBy(INTERVAL);
        assertThat(startsByNode).hasSize(5_000);
        assertThat(startsByNode.values().stream().map(List::getFirst).distinct())
                .hasSizeBetween(190, 201);
    }

    private static NodeId[] nodes(int count) {
        return IntStream.range(0, count).mapToObj(i -> new NodeId("shop-" + i)).toArray(NodeId[]::new);
    }

    /** This happens after a process pause. */
    @Test
    void limitsBatchSizeOfOverdueChecks() {
        setTargets(nodes(1_000));
        time.advanceTimeBy(INTERVAL);
        startsByNode.clear();
        clockJump = INTERVAL;

        time.advanceTimeBy(INTERVAL.dividedBy(10));

        assertThat(startsByNode).hasSize(1_000);
        assertThat(startsByNode.values().stream()
                        .flatMap(List::stream)
                        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                        .values())
                .allSatisfy(batchSize -> assertThat(batchSize).isLessThanOrEqualTo(ProbeScheduler.MAX_BATCH_SIZE));
    }

    @Test
    void allowsOneInFlightCheckPerNode() {
        latency = INTERVAL.multipliedBy(3);
        check = withTimeout(latency);
        setTargets(NODE);
        time.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(maxInFlight).isEqualTo(1);
        assertThat(starts()).hasSizeBetween(18, 21);
    }

    @Test
    void stopsCheckingRemovedTarget() {
        setTargets(NODE);
        time.advanceTimeBy(Duration.ofSeconds(5));
        setTargets();
        int before = starts().size();
        time.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(starts()).hasSize(before);
    }

    @Test
    void discardsInFlightCheckWhenAddressChanges() {
        latency = Duration.ofMillis(400);
        setTargets(NODE);
        time.advanceTimeBy(INTERVAL);
        while (inFlight == 0) {
            time.advanceTimeBy(Duration.ofMillis(10));
        }
        AtomicReference<String> reply = new AtomicReference<>("none yet");
        scheduler
                .checkNow(NODE)
                .map(ProbeResult::detail)
                .defaultIfEmpty("moved")
                .subscribe(reply::set);
        time.advanceTimeBy(Duration.ofMillis(10));
        int before = sampleAddresses.size();
        Endpoint newAddress = new Endpoint("10.0.0.2", 80);
        scheduler.setTargets(Map.of(
                NODE, new CheckTarget(NODE, new ClusterId("shop"), newAddress, HealthCheck.DEFAULT, NodeTls.DEFAULT)));
        time.advanceTimeBy(INTERVAL.multipliedBy(3));
        assertThat(reply).hasValue("moved");
        assertThat(sampleAddresses.subList(before, sampleAddresses.size()))
                .hasSizeBetween(2, 4)
                .containsOnly(newAddress);
    }

    @Test
    void discardsAndRepeatsCheckInFlightDuringProcessPause() {
        latency = Duration.ofMillis(400);
        setTargets(NODE);
        time.advanceTimeBy(INTERVAL);
        while (inFlight == 0) {
            time.advanceTimeBy(Duration.ofMillis(10));
        }
        int before = samples.size();
        Duration stopped = now();
        clockJump = Duration.ofSeconds(30);
        time.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(samples.size()).isGreaterThan(before);
        assertThat(samples.subList(before, samples.size()))
                .allSatisfy(sample -> assertThat(sample.startedAt()).isGreaterThan(stopped.plusSeconds(29)));
        assertThat(meters.get("holdfast.health.probe.discarded").counter().count())
                .isEqualTo(1);
    }

    /** Simulates a machine so busy that this process runs only intermittently. */
    @Test
    void discardsTimeoutAfterManyShortPauses() {
        latency = Duration.ofMillis(200);
        outcome = ProbeOutcome.TIMEOUT;
        List<CheckSample> before = advanceUntilInFlight();
        for (int i = 0; i < 3; i++) {
            time.advanceTimeBy(Duration.ofMillis(60));
            clockJump = clockJump.plusMillis(150);
        }
        Duration pausesEndedAt = now();
        time.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(samples).hasSizeGreaterThan(before.size());
        assertThat(samples.get(before.size()).startedAt()).isGreaterThanOrEqualTo(pausesEndedAt);
        assertThat(discarded()).isEqualTo(1);
    }

    /** A response is valid evidence, however long this process was paused. */
    @ParameterizedTest
    @EnumSource(
            value = ProbeOutcome.class,
            names = {"SUCCESS", "REFUSED", "UNEXPECTED_RESPONSE"})
    void countsResponseDespiteManyShortPauses(ProbeOutcome reply) {
        latency = Duration.ofMillis(200);
        outcome = reply;
        List<CheckSample> before = advanceUntilInFlight();
        Duration startedAt = now();
        for (int i = 0; i < 3; i++) {
            time.advanceTimeBy(Duration.ofMillis(60));
            clockJump = clockJump.plusMillis(150);
        }
        time.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(samples).hasSizeGreaterThan(before.size());
        assertThat(samples.get(before.size()).startedAt()).isLessThanOrEqualTo(startedAt);
        assertThat(discarded()).isZero();
    }

    /** Simulates starved network and timer threads while the loop thread still runs. */
    @Test
    void discardsTimeoutThatFiresLate() {
        latency = Duration.ofMillis(800);
        outcome = ProbeOutcome.TIMEOUT;
        List<CheckSample> before = advanceUntilInFlight();
        Duration startedAt = now();
        latency = Duration.ofMillis(400);
        time.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(samples).hasSizeGreaterThan(before.size());
        assertThat(samples.get(before.size()).startedAt()).isGreaterThan(startedAt);
        assertThat(discarded()).isEqualTo(1);
    }

    @Test
    void ignoresPauseThatEndedBeforeCheck() {
        setTargets(NODE);
        time.advanceTimeBy(INTERVAL);
        clockJump = Duration.ofSeconds(30);
        time.advanceTimeBy(INTERVAL.multipliedBy(3));
        assertThat(samples).hasSizeGreaterThan(2);
        assertThat(discarded()).isZero();
    }

    /** Adds the node, advances time until a check has just started, and returns the earlier samples. */
    private List<CheckSample> advanceUntilInFlight() {
        setTargets(NODE);
        while (inFlight == 0) {
            time.advanceTimeBy(Duration.ofMillis(1));
        }
        return List.copyOf(samples);
    }

    private double discarded() {
        return meters.get("holdfast.health.probe.discarded").counter().count();
    }

    private static HealthCheck withTimeout(Duration timeout) {
        HealthCheck defaults = HealthCheck.DEFAULT;
        return HealthCheckBuilder.builder()
                .type(defaults.type())
                .path(Optional.of(defaults.requestPath()))
                .expectedStatus(Optional.of(defaults.expectedStatus().orElseThrow()))
                .port(defaults.port())
                .tlsVerify(Optional.of(defaults.verifiesTls()))
                .interval(defaults.interval())
                .fastInterval(defaults.fastInterval())
                .timeout(timeout)
                .rise(defaults.rise())
                .fall(defaults.fall())
                .jitter(defaults.jitter())
                .build();
    }

    @Test
    void checksImmediatelyOnHintAndRateLimitsHints() {
        latency = Duration.ofMillis(1);
        setTargets(NODE);
        time.advanceTimeBy(INTERVAL);
        int before = starts().size();
        for (int i = 0; i < 500; i++) {
            scheduler.requestEarlyChecks(Set.of(NODE, new NodeId("unknown-node")));
            time.advanceTimeBy(Duration.ofMillis(10));
        }
        assertThat(starts().size() - before).isBetween(5, 13);
    }

    @Test
    void onlyRequestedChecksUseNewConnection() {
        setTargets(NODE);
        time.advanceTimeBy(INTERVAL.multipliedBy(10));
        assertThat(newConnectionChecks).isZero();
        scheduler.requestEarlyChecks(Set.of(NODE));
        time.advanceTimeBy(Duration.ofMillis(10));
        assertThat(newConnectionChecks).isEqualTo(1);
        scheduler.checkNow(NODE).subscribe();
        time.advanceTimeBy(Duration.ofMillis(10));
        assertThat(newConnectionChecks).isEqualTo(2);
    }

    @Test
    void onDemandCheckDoesNotReuseInFlightResult() {
        latency = Duration.ofMillis(300);
        setTargets(NODE);
        time.advanceTimeBy(INTERVAL);
        while (inFlight == 0) {
            time.advanceTimeBy(Duration.ofMillis(10));
        }
        AtomicReference<String> reply = new AtomicReference<>("none yet");
        int before = starts().size();
        scheduler.checkNow(NODE).subscribe(result -> reply.set(result.detail()));
        time.advanceTimeBy(Duration.ofMillis(310));
        assertThat(reply).hasValue("none yet");
        time.advanceTimeBy(Duration.ofMillis(310));
        assertThat(reply).hasValue("simulated");
        assertThat(starts()).hasSize(before + 1);

        scheduler
                .checkNow(new NodeId("unknown-node"))
                .defaultIfEmpty(new ProbeResult(ProbeOutcome.TIMEOUT, Instant.EPOCH, latency, "unknown"))
                .subscribe(result -> reply.set(result.detail()));
        time.advanceTimeBy(Duration.ofMillis(10));
        assertThat(reply).hasValue("unknown");
    }

    private List<Duration> starts() {
        return startsByNode.getOrDefault(NODE, List.of());
    }

    private Duration now() {
        return Duration.ofNanos(time.now(TimeUnit.NANOSECONDS)).plus(clockJump);
    }

    private void setTargets(NodeId... nodes) {
        Map<NodeId, CheckTarget> targets = new HashMap<>();
        for (NodeId node : nodes) {
            targets.put(
                    node,
                    new CheckTarget(node, new ClusterId("shop"), new Endpoint("10.0.0.1", 80), check, NodeTls.DEFAULT));
        }
        if (startsByNode.isEmpty()) {
            scheduler.start();
        }
        scheduler.setTargets(targets);
    }
}
