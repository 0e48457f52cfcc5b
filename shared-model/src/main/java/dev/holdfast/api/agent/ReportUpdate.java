package dev.holdfast.api.agent;

import java.time.Duration;
import java.util.Optional;

/**
 * One line of an agent's {@linkplain AgentStreamApi report stream}.
 *
 * @param sequence as in {@link AgentReport}, and from the same counter
 * @param uptime the agent's uptime when it began to check the server for this update
 * @param report empty if that check found the node as the stream's previous report describes it
 */
public record ReportUpdate(long sequence, Duration uptime, Optional<AgentReport> report) {

    /** Returns the update that delivers this report. */
    public static ReportUpdate of(AgentReport report) {
        return new ReportUpdate(report.sequence(), report.uptime(), Optional.of(report));
    }
}
