package dev.holdfast.health.alert.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.api.Page;
import dev.holdfast.api.VisibleText;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.health.alert.state.AlertEvent;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Creates, lists and ends silences. */
@RestController
@RequestMapping("/api/v1/silences")
@Tag(name = "Alerts")
record SilencesController(ClusterStateStore store, WriteExecutor writes) {

    /** Keeps one team from using up the limit of all. */
    private static final int MAX_OF_TEAM = 100;

    private static final String JSON = MediaType.APPLICATION_JSON_VALUE;
    private static final ProblemType NOT_FOUND = ProblemType.of(404, "silence-not-found", "No such silence");
    private static final ProblemType TOO_MANY =
            ProblemType.of(409, "too-many-silences", "Too many silences are active");

    /**
     * A request for a silence. It needs a rule or at least one label.
     *
     * @param rule rule to silence. All rules by default.
     * @param labels labels that an alert must have: {@code region}, {@code cluster}, {@code node}, {@code plan} or
     *     {@code component}. Required without a rule.
     * @param duration how long the silence lasts, up to {@code 365d}
     * @param startsAt start time, at most a year ahead. Defaults to now.
     * @param repeatEvery repeats the silence at this interval until it is deleted, such as {@code 7d}. Must be longer than
     *     {@code duration}. Defaults to no repetition.
     * @param reason reason, shown to other operators
     */
    record SilenceRequest(
            Optional<AlertType> rule,
            Map<
                            String,
                            @NotNull @Pattern(regexp = DnsLabel.PATTERN, message = "must be an ID, such as \"shop-1\"")
                            String>
                    labels,

            @NotNull(message = "is required, such as \"2h\"") @DurationMin(seconds = 1) @DurationMax(days = 365)
            Duration duration,

            Optional<Instant> startsAt,
            Optional<@DurationMin(hours = 1) @DurationMax(days = 365) Duration> repeatEvery,

            @NotBlank(message = "is required and is shown to other operators")
            @Size(max = 500)
            @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE)
            String reason) {

        SilenceRequest {
            labels = requireNonNullElse(labels, Map.of());
        }
    }

    @GetMapping(produces = JSON)
    @ChecksClusterAccess
    @Operation(
            operationId = "listSilences",
            summary = "List silences",
            description = "Returns all active silences on one page, oldest first.")
    Page<Silence> list() {
        return store.read(view -> {
            Predicate<Optional<ClusterId>> allowed = ClusterAccess.current().filter(view);
            return new Page<>(
                    active(view).stream()
                            .filter(silence -> allowed.test(Signal.clusterOf(silence.labels())))
                            .toList(),
                    Optional.empty());
        });
    }

    @GetMapping(path = "/{id}", produces = JSON)
    @Operation(operationId = "getSilence", summary = "Get a silence")
    Silence get(@PathVariable @Min(1) long id) {
        return store.read(view -> require(view, id));
    }

    @PostMapping(produces = JSON)
    @ChecksClusterAccess
    @Operation(operationId = "createSilence", summary = "Silence alerts", description = """
            Matching alerts still fire and are listed, but are not delivered until the silence ends.""")
    @ApiResponse(responseCode = "201", description = "The new silence")
    ResponseEntity<Silence> create(@Valid @RequestBody SilenceRequest body, WriteRequest request) {
        if (!Signal.LABELS.containsAll(body.labels().keySet())) {
            throw ProblemException.ofField(
                    ProblemCode.INVALID_VALUE, "labels", "must have only the keys " + new TreeSet<>(Signal.LABELS));
        }
        if (body.rule().isEmpty() && body.labels().isEmpty()) {
            throw ProblemException.ofField(
                    ProblemCode.INVALID_VALUE,
                    "labels",
                    "must not be empty without a rule, which would silence every alert");
        }
        body.rule().ifPresent(rule -> requireLabelsOf(rule, body.labels().keySet()));
        if (body.repeatEvery()
                .filter(interval -> interval.compareTo(body.duration()) <= 0)
                .isPresent()) {
            throw ProblemException.ofField(ProblemCode.INVALID_VALUE, "repeatEvery", "must be longer than duration");
        }
        String caller = Caller.current().name();
        return writes.execute(request, Optional.of(body), change -> {
            ClusterAccess access = ClusterAccess.current();
            Predicate<Optional<ClusterId>> own = access.filter(change);
            if (!own.test(Signal.clusterOf(body.labels()))) {
                throw access.selection().denial("a silence for all clusters or for another cluster");
            }
            int limit = access.isLimited() ? MAX_OF_TEAM : Page.MAX_LIMIT;
            List<Silence> active = active(change);
            if (active.size() >= Page.MAX_LIMIT
                    || active.stream()
                                    .filter(other -> own.test(Signal.clusterOf(other.labels())))
                                    .count()
                            >= limit) {
                throw new ProblemException(
                        TOO_MANY,
                        "At most " + Page.MAX_LIMIT + " silences can be active, and " + MAX_OF_TEAM
                                + " of one team. Replace some with a broader one.");
            }
            Instant start = startOf(body, change.now());
            Silence silence = new Silence(
                    change.revision().next().value(),
                    body.rule(),
                    body.labels(),
                    body.reason(),
                    caller,
                    start,
                    start.plus(body.duration()),
                    body.repeatEvery(),
                    Revision.NONE);
            String message = "%s silenced %s%s%s until %s%s: %s"
                    .formatted(
                            caller,
                            body.rule().map(AlertType::name).orElse("all alerts"),
                            body.labels().isEmpty() ? "" : " with " + new TreeMap<>(body.labels()),
                            body.startsAt()
                                    .map(_ -> " from " + start.truncatedTo(ChronoUnit.SECONDS))
                                    .orElse(""),
                            silence.endsAt().truncatedTo(ChronoUnit.SECONDS),
                            body.repeatEvery()
                                    .map(interval -> ", every " + interval.toHours() + " h")
                                    .orElse(""),
                            body.reason());
            change.record(
                    JournalEntry.of(AlertEvent.SILENCE_CREATED, caller, message).with(Map.of("silence", silence.id())));
            return ResponseEntity.created(URI.create("/api/v1/silences/" + silence.id()))
                    .body(change.put(AlertResources.SILENCE, silence));
        });
    }

    @DeleteMapping("/{id}")
    @Operation(
            operationId = "deleteSilence",
            summary = "End a silence",
            description = "The alerts that it withheld are delivered if they still fire.")
    @ApiResponse(responseCode = "204", description = "Ended", content = @Content)
    ResponseEntity<?> delete(@PathVariable @Min(1) long id, WriteRequest request) {
        String caller = Caller.current().name();
        return writes.execute(request, Optional.empty(), change -> {
            request.preconditions()
                    .require("silence " + id, Optional.of(require(change, id).version()));
            change.record(JournalEntry.of(AlertEvent.SILENCE_ENDED, caller, caller + " ended silence " + id + ".")
                    .with(Map.of("silence", id)));
            change.delete(AlertResources.SILENCE, id);
            return ResponseEntity.noContent().build();
        });
    }

    private static Instant startOf(SilenceRequest body, Instant now) {
        Instant start = body.startsAt().orElse(now);
        if (start.isAfter(now.plus(Duration.ofDays(365))) || !start.isAfter(now.minus(body.duration()))) {
            throw ProblemException.ofField(
                    ProblemCode.INVALID_VALUE,
                    "startsAt",
                    "must be at most a year ahead, and the silence must not have ended (got " + start + ")");
        }
        return start;
    }

    /** Rejects a silence that could never match, such as one for the region of a cluster's alert. */
    private static void requireLabelsOf(AlertType rule, Set<String> keys) {
        if (rule.labelKeys().stream().noneMatch(labels -> labels.containsAll(keys))) {
            String allowed = rule.labelKeys().stream().map(List::toString).collect(Collectors.joining(" or "));
            throw ProblemException.ofField(
                    ProblemCode.INVALID_VALUE,
                    "labels",
                    "must have only keys that %s alerts have: %s (got %s)"
                            .formatted(rule, allowed, new TreeSet<>(keys)));
        }
    }

    private static List<Silence> active(StateView view) {
        Instant now = view.now();
        return view.resources(AlertResources.SILENCE).stream()
                .filter(silence -> silence.isActive(now))
                .map(silence -> silence.at(now))
                .toList();
    }

    private static Silence require(StateView view, long id) {
        return view.resource(AlertResources.SILENCE, id)
                .filter(silence -> silence.isActive(view.now()))
                .map(silence -> silence.at(view.now()))
                .orElseThrow(() -> new ProblemException(NOT_FOUND, "Silence " + id + " does not exist or has ended."));
    }
}
