package dev.holdfast.region.model.deployment;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The result of comparing a new release with the previous one in a region.
 *
 * @param result whether the release may proceed
 * @param message the reason for the result. If it is {@code INCONCLUSIVE}, what is missing.
 * @param evaluatedAt time of the evaluation. The release is evaluated continuously, but an unchanged result is recorded
 *     less often as the phase goes on.
 * @param current signals of the new release
 * @param previous signals of the previous release. Absent if there is none.
 */
public record AnalysisReport(
        Result result, String message, Instant evaluatedAt, Signals current, Optional<Signals> previous) {

    /** The result of an analysis. */
    public enum Result {
        /** The evidence shows that the release is within the thresholds. */
        PASSED,
        /** The evidence shows that the release exceeds a threshold. */
        FAILED,
        /** The evidence shows neither. The release waits for more, or for an operator. */
        @JsonEnumDefaultValue
        INCONCLUSIVE
    }

    /**
     * The observations of one release since the deployment started.
     *
     * @param requests number of requests that gateways sent to it
     * @param errors number of those requests with a server error or without a response
     * @param clientErrors number of those requests with a 4xx status. Absent in reports of version 0.1.
     * @param medianLatency median response time, excluding errors. Absent if there were no such responses.
     * @param p95Latency 95th percentile of the response time, excluding errors. Absent if there were no such responses.
     * @param restarts number of times that its instances exited or hung
     */
    public record Signals(
            long requests,
            long errors,
            Optional<Long> clientErrors,
            Optional<Duration> medianLatency,
            Optional<Duration> p95Latency,
            int restarts) {}

    /** Returns whether the reports differ in anything but the time. */
    public boolean differsFrom(AnalysisReport other) {
        return !equals(new AnalysisReport(other.result, other.message, evaluatedAt, other.current, other.previous));
    }
}
