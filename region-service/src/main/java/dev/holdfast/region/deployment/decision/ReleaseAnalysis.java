package dev.holdfast.region.deployment.decision;

import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.region.deployment.decision.ReleaseEvidence.Observed;
import dev.holdfast.region.model.deployment.AnalysisReport;
import dev.holdfast.region.model.deployment.AnalysisReport.Result;
import dev.holdfast.region.model.deployment.AnalysisReport.Signals;
import dev.holdfast.region.model.deployment.Strategy;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the errors, 4xx responses, latency and restarts of a new release with those of the previous one, for every strategy.
 *
 * <p>A release fails as soon as one signal exceeds its limit by more than chance explains. It passes only if enough
 * evidence shows that every signal is within its limit. Everything in between is inconclusive
 * (docs/adr/0063-release-analysis.md).
 */
final class ReleaseAnalysis {

    /** Standard deviations by which a signal must exceed its limit. It is high because the test runs every second. */
    private static final double FAILURE_DEVIATIONS = 3;

    /** Standard deviations of sampling error that are allowed for when a limit is derived, or a release passes. */
    private static final double MARGIN_DEVIATIONS = 2;

    /** Fewer errors or slow responses can be noise, however small the sample is. */
    private static final int MIN_OCCURRENCES = 5;

    /** A smaller sample of the previous release is supplemented with its requests before the deployment. */
    private static final int MIN_BASELINE_SIZE = 100;

    /** The number of responses after the warm-up that outweigh slow responses during it. */
    private static final int MIN_WARM_RESPONSES = 20;

    /** A release with this error rate does not pass, even if the previous release is no better. */
    private static final double MAX_PASSING_ERROR_RATE = 0.5;

    /** The share of 4xx responses also changes with the clients, such as a crawler, so it may rise by at least this much. */
    private static final double MIN_CLIENT_ERROR_TOLERANCE = 0.2;

    /** A smaller increase does not justify a rollback, whatever the ratio. */
    private static final Duration MIN_LATENCY_INCREASE = Duration.ofMillis(50);

    /** A compared quantile, and the number of responses from which it is reliable enough to fail a release. */
    private enum Quantile {
        MEDIAN("median", 0.5, 20),
        P95("95th percentile", 0.95, MIN_BASELINE_SIZE);

        private final String label;
        private final double fraction;
        private final int minSampleSize;

        Quantile(String label, double fraction, int minSampleSize) {
            this.label = label;
            this.fraction = fraction;
            this.minSampleSize = minSampleSize;
        }

        Optional<Duration> of(LatencyHistogram latency) {
            return latency.quantile(fraction).map(time -> time.truncatedTo(ChronoUnit.MICROS));
        }
    }

    private final RegionRolloutSnapshot region;
    private final Strategy.Analysis limits;
    private final Observed current;
    private final Observed previous;
    private final ReleaseStats recent;
    private final ReleaseStats errorBaseline;
    private final LatencyHistogram latencyBaseline;

    private ReleaseAnalysis(RegionRolloutSnapshot region) {
        this.region = region;
        this.limits = region.plan().strategy().analysis();
        this.current = region.evidence().current();
        this.previous = region.evidence().previous();
        this.recent = current.recent();
        ReleaseStats concurrent = previous.total();
        ReleaseStats lifetime = concurrent.plus(region.evidence().history());
        this.errorBaseline = concurrent.requests() >= MIN_BASELINE_SIZE ? concurrent : lifetime;
        this.latencyBaseline = (concurrent.latency().total() >= MIN_BASELINE_SIZE ? concurrent : lifetime).latency();
    }

    static AnalysisReport evaluate(RegionRolloutSnapshot region) {
        return new ReleaseAnalysis(region).evaluate();
    }

    private AnalysisReport evaluate() {
        boolean requiresTraffic = limits.requiresTrafficIn(region.id());
        Optional<String> failure = restartFailure()
                .or(this::errorFailure)
                .or(this::clientErrorFailure)
                .or(() -> firstOfQuantiles(this::latencyFailure));
        if (failure.isPresent()) {
            return report(Result.FAILED, failure.get());
        }
        Optional<String> missingTraffic = missingResponses()
                .map(missing -> region.evidence().startFailure().orElse(missing))
                .or(this::uncertainErrorRate)
                .or(this::uncertainClientErrorRate)
                .or(() -> firstOfQuantiles(this::uncertainLatency));
        return uncertainRestarts()
                .or(this::mostlyErrors)
                .or(() -> requiresTraffic ? missingTraffic : Optional.empty())
                .map(missing -> report(Result.INCONCLUSIVE, missing))
                .orElseGet(() -> report(
                        Result.PASSED,
                        missingTraffic.isEmpty()
                                ? "errors, latency and restarts are within their limits"
                                : "no failure was observed, and health checks are declared to suffice"));
    }

    private AnalysisReport report(Result result, String message) {
        return new AnalysisReport(
                result,
                message,
                region.now(),
                signals(current, current.total().latency()),
                region.rollout().previousRelease().map(_ -> signals(previous, latencyBaseline)));
    }

    private static Signals signals(Observed release, LatencyHistogram latency) {
        return new Signals(
                release.total().requests(),
                release.total().errors(),
                Optional.of(release.total().clientErrors()),
                Quantile.MEDIAN.of(latency),
                Quantile.P95.of(latency),
                release.restarts());
    }

    /** Restarts that the previous release shares can be caused by a host or a dependency. */
    private Optional<String> restartFailure() {
        return current.restarts() > Math.max(limits.maxRestarts(), previous.restarts())
                ? Optional.of(describeRestarts())
                : Optional.empty();
    }

    private Optional<String> uncertainRestarts() {
        if (current.restarts() > limits.maxRestarts()) {
            return Optional.of(describeRestarts() + ", but those of the previous release restarted as well");
        }
        return region.replicas().stream()
                .filter(replica -> replica.release() == region.release() && replica.isReady())
                .map(Replica::node)
                .filter(node -> !region.evidence().reportedNodes().contains(node))
                .min(Comparator.naturalOrder())
                .map(node -> "the restarts of instance %s are unknown, because its host or cluster does not report"
                        .formatted(node));
    }

    private String describeRestarts() {
        return "its instances restarted %s (limit %d)"
                .formatted(current.restarts() == 1 ? "once" : current.restarts() + " times", limits.maxRestarts());
    }

    private Optional<String> errorFailure() {
        // The shares change over time, so an outage of a shared dependency can weigh more in the new release's sample.
        double shared = Stream.concat(Stream.of(previous.total(), previous.recent()), previous.intervals().stream())
                .filter(stats -> stats.errors() >= MIN_OCCURRENCES)
                .mapToDouble(stats -> stats.errorRate().upperBound(MARGIN_DEVIATIONS))
                .max()
                .orElse(0);
        double usual =
                errorBaseline.requests() == 0 ? 0 : errorBaseline.errorRate().upperBound(MARGIN_DEVIATIONS);
        double limit = Math.max(shared, usual) + errorTolerance();
        return exceeding(ReleaseStats::errorRate, limit)
                .map(stats -> "%d of %d responses were errors (%s, limit %s)"
                        .formatted(
                                stats.errors(),
                                stats.requests(),
                                percent(stats.errorRate().value()),
                                percent(limit)));
    }

    /** Abandoned requests do not fail a release, because a cold instance causes them too. They are no success either. */
    private Optional<String> uncertainErrorRate() {
        Proportion errors = current.total().unsuccessfulRate();
        // The history can include an outage that has ended.
        double usual = Math.min(
                errorBaseline.unsuccessfulRate().lowerBound(MARGIN_DEVIATIONS),
                previous.total().unsuccessfulRate().upperBound(MARGIN_DEVIATIONS));
        double limit = usual + errorTolerance();
        return errors.count() == 0 || errors.upperBound(MARGIN_DEVIATIONS) <= limit
                ? Optional.empty()
                : Optional.of("%d of %d requests failed or were abandoned; more are needed to show a rate below %s"
                        .formatted(errors.count(), errors.sampleSize(), percent(limit)));
    }

    /** Clients cause 4xx responses of both releases alike, so only a difference between them is a defect. */
    private Optional<String> clientErrorFailure() {
        double before = Stream.concat(Stream.of(errorBaseline, previous.recent()), previous.intervals().stream())
                .filter(stats -> stats.equals(errorBaseline) || stats.clientErrors() >= MIN_OCCURRENCES)
                .mapToDouble(stats -> stats.clientErrorRate().upperBound(MARGIN_DEVIATIONS))
                .max()
                .orElseThrow();
        double limit = before + clientErrorTolerance();
        // A burst, such as that of a scanner, shows nothing unless the previous release would have received it too.
        boolean isComparable = 2 * previous.recent().requests() >= recent.requests()
                || (current.total().requests() >= limits.minRequests()
                        && current.total().clientErrorRate().value() > limit);
        if (!isComparable) {
            return Optional.empty();
        }
        return exceeding(ReleaseStats::clientErrorRate, limit)
                .map(stats -> "%d of %d responses had a 4xx status (%s, compared with %s for the previous release)"
                        .formatted(
                                stats.clientErrors(),
                                stats.requests(),
                                percent(stats.clientErrorRate().value()),
                                percent(errorBaseline.clientErrorRate().value())));
    }

    private Optional<String> uncertainClientErrorRate() {
        double rate = current.total().clientErrorRate().value();
        double before = errorBaseline.clientErrorRate().value();
        return hasNoWorkingPredecessor() || rate <= before + clientErrorTolerance()
                ? Optional.empty()
                : Optional.of(
                        "%s of its responses had a 4xx status; more are needed to compare it with the previous release"
                                .formatted(percent(rate)));
    }

    private double clientErrorTolerance() {
        return Math.max(MIN_CLIENT_ERROR_TOLERANCE, errorTolerance());
    }

    private Optional<String> mostlyErrors() {
        return exceeding(ReleaseStats::errorRate, Math.max(MAX_PASSING_ERROR_RATE, errorTolerance()))
                .map(stats -> "%s of its responses were errors, but the previous release is no better"
                        .formatted(percent(stats.errorRate().value())));
    }

    private double errorTolerance() {
        return limits.maxErrorPercent() / 100.0;
    }

    private Optional<String> latencyFailure(Quantile quantile) {
        if (latencyBaseline.total() < quantile.minSampleSize) {
            return Optional.empty();
        }
        // A slow shared dependency shows only in the latest requests of the previous release.
        Duration before = Stream.concat(
                        Stream.of(latencyBaseline),
                        previous.intervals().stream().map(ReleaseStats::latency))
                .flatMap(latency -> quantile.of(latency).stream())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return exceeding(stats -> slowerThan(latencyLimit(before), stats.warmLatency()), 1 - quantile.fraction)
                .map(stats -> "its %s latency was %d ms, compared with %d ms for the previous release"
                        .formatted(
                                quantile.label,
                                quantile.of(stats.warmLatency()).orElseThrow().toMillis(),
                                before.toMillis()));
    }

    private Optional<String> uncertainLatency(Quantile quantile) {
        Duration limit = latencyLimit(quantile.of(latencyBaseline).orElse(Duration.ZERO));
        Predicate<LatencyHistogram> isWithinLimit =
                latency -> slowerThan(limit, latency).value() <= 1 - quantile.fraction;
        LatencyHistogram warm = current.total().warmLatency();
        boolean passes = hasNoWorkingPredecessor()
                || isWithinLimit.test(current.total().latency())
                || (warm.total() >= Math.min(MIN_WARM_RESPONSES, limits.minRequests()) && isWithinLimit.test(warm));
        if (passes) {
            return Optional.empty();
        }
        return Optional.of("its %s latency is above %d ms; %s"
                .formatted(
                        quantile.label,
                        limit.toMillis(),
                        latencyBaseline.total() < quantile.minSampleSize
                                ? "the previous release has too few responses for a comparison"
                                : "more responses after the warm-up are needed"));
    }

    /** A predecessor that merely had no traffic leaves the latency of the release unknown instead. */
    private boolean hasNoWorkingPredecessor() {
        return region.rollout().previousRelease().isEmpty()
                || (latencyBaseline.total() == 0 && (errorBaseline.errors() > 0 || previous.restarts() > 0));
    }

    private Duration latencyLimit(Duration before) {
        long multiplied = (long) (before.toNanos() * limits.maxSlowdown());
        return Duration.ofNanos(
                Math.max(multiplied, before.plus(MIN_LATENCY_INCREASE).toNanos()));
    }

    private static Proportion slowerThan(Duration limit, LatencyHistogram latency) {
        return new Proportion(latency.countSlowerThan(limit), latency.total());
    }

    private Optional<String> missingResponses() {
        if (!region.evidence().gatewaysReport()) {
            return Optional.of("the gateways that serve it do not all report their traffic");
        }
        // A response counts only if it has ended, or it is an error.
        long responses = Math.min(
                current.total().requests(),
                current.total().errors() + current.total().latency().total());
        return responses >= limits.minRequests()
                ? Optional.empty()
                : Optional.of(("it has served %d of the required %d requests; send traffic, promote it, "
                                + "or set analysis.requireTraffic to false")
                        .formatted(responses, limits.minRequests()));
    }

    /**
     * Returns the recent or total statistics of the new release if the signal exceeds {@code limit} in them beyond
     * chance. The totals count only while the signal still exceeds it, because the releases can have had different
     * shares during a shared outage that has ended.
     */
    private Optional<ReleaseStats> exceeding(Function<ReleaseStats, Proportion> signal, double limit) {
        if (signal.apply(recent).value() <= limit) {
            return Optional.empty();
        }
        return Stream.of(recent, current.total())
                .filter(stats -> {
                    Proportion observed = signal.apply(stats);
                    return observed.count() >= MIN_OCCURRENCES && observed.lowerBound(FAILURE_DEVIATIONS) > limit;
                })
                .findFirst();
    }

    private static Optional<String> firstOfQuantiles(Function<Quantile, Optional<String>> finding) {
        return Stream.of(Quantile.values())
                .map(finding)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * fraction);
    }
}
