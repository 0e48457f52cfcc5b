package dev.holdfast.region.topology;

import dev.holdfast.api.FaultRequest;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.Answers;
import dev.holdfast.region.request.Documents;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import java.time.Duration;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Orders what gateways do with the requests to a cluster, inside a change of the store. */
@Component
final class TrafficOrders {

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** A drill that nobody remembers shall be over the next day. */
    private static final Duration LONGEST = Duration.ofHours(24);

    private final Documents documents;

    TrafficOrders(Documents documents) {
        this.documents = documents;
    }

    ResponseEntity<?> inject(StateChange change, Preconditions preconditions, ClusterId id, FaultRequest wanted) {
        ClusterTraffic stored = stored(change, preconditions, id);
        Violations violations = documents.form(wanted);
        if (wanted.delay().isEmpty() && wanted.abort().isEmpty()) {
            violations.add("delay", "is missing, and so is abort; give at least one of them");
        }
        Duration length = wanted.length();
        if (length == null || length.compareTo(SHORTEST) < 0 || length.compareTo(LONGEST) > 0) {
            violations.add("for", "must be how long the fault lasts, 1s to 24h");
        }
        violations.throwIfAny();
        String caller = Caller.current().name();
        Fault fault = new Fault(
                wanted.delay(),
                wanted.abort(),
                wanted.percent(),
                change.now(),
                change.now().plus(length == null ? SHORTEST : length),
                caller);
        change.record(JournalEntry.of(EventType.FAULT_INJECTED, caller, inWords(id, fault))
                .about(id)
                .with(documents.members(fault)));
        ClusterTraffic ordered = change.put(stored.withFault(Optional.of(fault)));
        return ResponseEntity.ok().eTag(VersionTag.of(ordered.version())).body(fault);
    }

    private static String inWords(ClusterId id, Fault fault) {
        String delayed = fault.delay()
                .map(delay -> "are delayed by " + delay.toMillis() + " ms")
                .orElse("");
        String aborted = fault.abort().map(status -> "are answered " + status).orElse("");
        return fault.percent() + "% of the requests to " + id + " " + delayed
                + (delayed.isEmpty() || aborted.isEmpty() ? "" : " and ") + aborted + " until " + fault.until()
                + ", for a drill";
    }

    ResponseEntity<?> end(StateChange change, Preconditions preconditions, ClusterId id) {
        ClusterTraffic stored = stored(change, preconditions, id);
        if (stored.fault().isPresent()) {
            String caller = Caller.current().name();
            change.record(JournalEntry.of(EventType.FAULT_ENDED, caller, caller + " ends the fault of " + id)
                    .about(id));
            change.put(stored.withFault(Optional.empty()));
        }
        return Answers.deleted();
    }

    ResponseEntity<?> purge(StateChange change, Preconditions preconditions, ClusterId id) {
        ClusterTraffic stored = stored(change, preconditions, id);
        String caller = Caller.current().name();
        Revision purge = change.record(JournalEntry.of(
                        EventType.CACHE_PURGED, caller, caller + " has the answers forgotten that are kept for " + id)
                .about(id));
        change.put(stored.withCachePurged(purge));
        return Answers.deleted();
    }

    private static ClusterTraffic stored(StateChange change, Preconditions preconditions, ClusterId id) {
        if (ClusterTopology.require(change, id).settings().postgresql().isPresent()) {
            throw new ProblemException(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    id + " is a PostgreSQL cluster: its clients send no HTTP requests.");
        }
        Optional<ClusterTraffic> stored = change.traffic(id);
        preconditions.require("what is ordered for the requests to " + id, stored.map(ClusterTraffic::version));
        return stored.orElseGet(() -> ClusterTraffic.none(id));
    }
}
