package dev.holdfast.health.availability;

import dev.holdfast.api.JournalEventView;
import dev.holdfast.api.report.FailoverReport;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An outage of a cluster, with or without a failover.
 *
 * @param id incident ID, formed from the cluster ID and the start in UTC, such as {@code db-20260301-120000}
 * @param cluster cluster ID
 * @param state {@code ONGOING} until the cluster is seen to be available again
 * @param startedAt estimated start of the outage
 * @param endedAt estimated end. Absent while it is ongoing.
 * @param outage time for which writes or most requests failed, up to the last observation. Excludes {@code preparation}.
 * @param uncertainty the most by which {@code outage} can differ from the true time
 * @param preparation time from the request for a switchover or manual failover until writes stopped. Absent otherwise.
 * @param cause the component at fault, and what was seen of it
 * @param impact human-readable effect on clients
 * @param failedRequests number of requests that failed. 0 for PostgreSQL.
 * @param failovers IDs of the failovers and switchovers during the outage
 * @param actions what Holdfast and operators did and saw around the outage, oldest first, as far as the journal still has
 *     it. At most 200 events. Empty in lists.
 */
public record IncidentView(
        String id,
        ClusterId cluster,
        IncidentState state,
        Instant startedAt,
        Optional<Instant> endedAt,
        Duration outage,
        Duration uncertainty,
        Optional<Duration> preparation,
        String cause,
        String impact,
        long failedRequests,
        List<String> failovers,
        List<JournalEventView> actions) {

    /** Whether the outage has ended. */
    public enum IncidentState {
        ONGOING,
        RESOLVED
    }

    /** @param reports any failovers; those during the incident are selected */
    static IncidentView of(
            Incident incident, boolean isDatabase, List<FailoverReport> reports, List<JournalEvent> events) {
        List<FailoverReport> during = reports.stream()
                .filter(report -> report.overlaps(incident))
                .sorted(Comparator.comparing(FailoverReport::startedAt))
                .toList();
        String duration = seconds(incident.duration()) + (incident.ongoing() ? " so far" : "");
        String impact = isDatabase
                ? "No commit was acknowledged for " + duration + "."
                : incident.failedRequests() + " requests failed in " + duration + ".";
        return new IncidentView(
                incident.id(),
                incident.cluster(),
                incident.ongoing() ? IncidentState.ONGOING : IncidentState.RESOLVED,
                incident.startedAt(),
                incident.ongoing() ? Optional.empty() : Optional.of(incident.until()),
                incident.duration(),
                incident.uncertainty(),
                during.stream().findFirst().flatMap(report -> report.preparationBefore(incident)),
                incident.cause(),
                impact
                        + during.stream()
                                .flatMap(report -> report.dataLossSummary().stream())
                                .distinct()
                                .map(loss -> loss.equals(FailoverReport.NO_DATA_LOSS)
                                        ? " No acknowledged write was lost."
                                        : " Data loss: " + loss + ".")
                                .collect(Collectors.joining()),
                incident.failedRequests(),
                during.stream().map(FailoverReport::id).toList(),
                events.stream().map(JournalEventView::of).toList());
    }

    /** Returns a draft of a postmortem. */
    String toMarkdown() {
        return """
                # Incident %s

                | | |
                |---|---|
                | Cluster | %s |
                | Start | %s |
                | End | %s |
                | Outage | %s ± %s |
                | Preparation, without an outage | %s |
                | Failovers | %s |

                ## Impact

                %s

                ## Cause

                %s

                ## Timeline

                | Time (UTC) | Actor | Event |
                |---|---|---|
                %s
                ## Root cause and follow-up

                To be completed in the review.
                """.formatted(
                        id,
                        cluster,
                        startedAt,
                        endedAt.map(Instant::toString).orElse("Ongoing"),
                        seconds(outage),
                        seconds(uncertainty),
                        preparation.map(IncidentView::seconds).orElse("None"),
                        failovers.isEmpty() ? "None" : String.join(", ", failovers),
                        escape(impact),
                        escape(cause),
                        actions.stream()
                                .map(event -> "| %s | %s | %s |\n"
                                        .formatted(
                                                event.at().truncatedTo(ChronoUnit.MILLIS),
                                                escape(event.actor()),
                                                escape(event.message())))
                                .collect(Collectors.joining()));
    }

    private static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", duration.toMillis() / 1000.0);
    }

    /** A message can quote a node's response. */
    private static String escape(String text) {
        return text.replaceAll("\\s+", " ").replaceAll("[\\\\|<\\[*`]", "\\\\$0");
    }
}
