package dev.holdfast.region.journal;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.journal.JournalFilter;
import io.swagger.v3.oas.annotations.Parameter;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The journal filter as query parameters. An omitted parameter matches all events. */
record JournalQuery(
        @Parameter(description = "Filters by event type. Repeatable.") @Nullable
        Set<String> type,

        @Nullable RegionId region,
        @Nullable ClusterId cluster,
        @Nullable NodeId node,

        @Parameter(description = "Filters by the user or service that caused the event.") @Nullable
        String actor,

        @Parameter(description = "Earliest event time, inclusive (RFC 3339).") @Nullable
        Instant from,

        @Parameter(description = "Latest event time, exclusive (RFC 3339).") @Nullable
        Instant to) {

    private static final Instant EARLIEST = Instant.parse("0001-01-01T00:00:00Z");

    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");

    /** Throws a {@code ProblemException} that names the field if a store could not represent or compare its value. */
    JournalFilter toFilter() {
        Set<String> names = type == null ? Set.of() : type;
        require(
                names.stream().allMatch(name -> name.matches(JournalEventType.PATTERN)),
                "type",
                "must be an event type, such as NODE_DECLARED");
        require(
                actor == null || actor.codePoints().noneMatch(JournalQuery::isControlOrSurrogate),
                "actor",
                "must not contain control characters");
        require(isInRange(from), "from", "must be between the years 1 and 9999");
        require(isInRange(to), "to", "must be between the years 1 and 9999");
        return new JournalFilter(
                names.stream().<JournalEventType>map(name -> () -> name).collect(Collectors.toSet()),
                Optional.ofNullable(region),
                Optional.ofNullable(cluster),
                Optional.ofNullable(node),
                Optional.ofNullable(actor),
                Optional.ofNullable(from),
                Optional.ofNullable(to));
    }

    private static void require(boolean condition, String field, String message) {
        if (!condition) {
            throw ProblemException.ofField(ProblemCode.MALFORMED_REQUEST, field, message);
        }
    }

    private static boolean isControlOrSurrogate(int character) {
        return Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE;
    }

    private static boolean isInRange(@Nullable Instant time) {
        return time == null || !(time.isBefore(EARLIEST) || time.isAfter(LATEST));
    }
}
