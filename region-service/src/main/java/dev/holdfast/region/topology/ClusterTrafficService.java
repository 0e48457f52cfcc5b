package dev.holdfast.region.topology;

import dev.holdfast.api.FaultRequest;
import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.ResourceResponses;
import java.time.Duration;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Injects faults and purges the response cache of a cluster, within a store transaction. */
@Component
final class ClusterTrafficService {

    private static final Duration MIN_FAULT_DURATION = Duration.ofSeconds(1);

    /** Ensures that a forgotten fault expires by the next day. */
    private static final Duration MAX_FAULT_DURATION = Duration.ofHours(24);

    private final DocumentProcessor documents;

    ClusterTrafficService(DocumentProcessor documents) {
        this.documents = documents;
    }

    ResponseEntity<?> injectFault(StateChange change, Preconditions preconditions, ClusterId id, FaultRequest request) {
        ClusterTraffic stored = requireTrafficState(change, preconditions, id);
        Violations violations = documents.validate(request);
        if (request.delay().isEmpty() && request.abort().isEmpty()) {
            violations.add("delay", "at least one of delay and abort is required");
        }
        Duration duration = request.length();
        if (duration == null
                || duration.compareTo(MIN_FAULT_DURATION) < 0
                || duration.compareTo(MAX_FAULT_DURATION) > 0) {
            violations.add("for", "must be a duration between 1s and 24h");
        }
        violations.throwIfAny();
        String caller = Caller.current().name();
        Fault fault = new Fault(
                request.delay(),
                request.abort(),
                request.percent(),
                change.now(),
                change.now().plus(duration == null ? MIN_FAULT_DURATION : duration),
                caller);
        change.record(JournalEntry.of(EventType.FAULT_INJECTED, caller, describeFault(id, fault))
                .about(id)
                .with(documents.toFieldMap(fault)));
        ClusterTraffic updated = change.put(stored.withFault(Optional.of(fault)));
        return ResponseEntity.ok().eTag(VersionTag.of(updated.version())).body(fault);
    }

    private static String describeFault(ClusterId id, Fault fault) {
        String delayed = fault.delay()
                .map(delay -> "are delayed by " + delay.toMillis() + " ms")
                .orElse("");
        String aborted =
                fault.abort().map(status -> "fail with status " + status).orElse("");
        return "Injected a fault: " + fault.percent() + "% of the requests to cluster " + id + " " + delayed
                + (delayed.isEmpty() || aborted.isEmpty() ? "" : " and ") + aborted + " until " + fault.until();
    }

    ResponseEntity<?> removeFault(StateChange change, Preconditions preconditions, ClusterId id) {
        ClusterTraffic stored = requireTrafficState(change, preconditions, id);
        if (stored.fault().isPresent()) {
            String caller = Caller.current().name();
            change.record(JournalEntry.of(
                            EventType.FAULT_ENDED, caller, caller + " removed the injected fault from cluster " + id)
                    .about(id));
            change.put(stored.withFault(Optional.empty()));
        }
        return ResourceResponses.noContent();
    }

    ResponseEntity<?> purgeCache(StateChange change, Preconditions preconditions, ClusterId id) {
        ClusterTraffic stored = requireTrafficState(change, preconditions, id);
        String caller = Caller.current().name();
        Revision purge = change.record(
                JournalEntry.of(EventType.CACHE_PURGED, caller, caller + " purged the response cache of cluster " + id)
                        .about(id));
        change.put(stored.withCachePurged(purge));
        return ResourceResponses.noContent();
    }

    private static ClusterTraffic requireTrafficState(StateChange change, Preconditions preconditions, ClusterId id) {
        if (ClusterService.require(change, id).settings().postgresql().isPresent()) {
            throw new ProblemException(
                    ProblemCode.WRONG_KIND_OF_CLUSTER,
                    "Cluster " + id
                            + " is a PostgreSQL cluster; fault injection and response "
                            + "caching apply only to HTTP clusters.");
        }
        Optional<ClusterTraffic> stored = change.traffic(id);
        preconditions.require("the traffic configuration of cluster " + id, stored.map(ClusterTraffic::version));
        return stored.orElseGet(() -> ClusterTraffic.none(id));
    }
}
