package dev.holdfast.region.journal;

import dev.holdfast.api.JournalEventView;
import dev.holdfast.api.Page;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.access.ChecksClusterAccess;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Optional;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Serves {@code /api/v1/journal}. */
@RestController
@RequestMapping("/api/v1/journal")
@Tag(name = "Journal")
class JournalController {

    private final ClusterStateStore store;
    private final JournalStreamManager manager;

    JournalController(ClusterStateStore store, JournalStreamManager manager) {
        this.store = store;
        this.manager = manager;
    }

    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @ChecksClusterAccess
    @Operation(operationId = "listEvents", summary = "List events", description = "Returns the newest events first.")
    Page<JournalEventView> events(
            @ParameterObject JournalQuery query,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @Parameter(description = "Returns events older than this revision. Use `next` of the previous page.")
                    @RequestParam
                    Optional<@Min(0) Long> after) {
        JournalFilter filter = query.toFilter();
        List<JournalEvent> events = store.read(view -> ClusterAccess.current()
                .merge(
                        view,
                        filter.cluster(),
                        cluster -> view.journal(filter.withCluster(cluster), after.map(Revision::new), limit + 1),
                        JournalEvent::revision));
        List<JournalEventView> page =
                events.stream().limit(limit).map(JournalEventView::of).toList();
        return new Page<>(
                page,
                events.size() > limit ? Optional.of(page.getLast().revision().toString()) : Optional.empty());
    }

    @GetMapping(path = "/stream", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    @ChecksClusterAccess
    @Operation(operationId = "streamEvents", summary = "Stream events", description = """
            Sends server-sent events named `journal`, with the revision as ID. Resume with `Last-Event-ID` or \
            `after`; otherwise the stream starts now. A `gap` event reports pruned events. The server closes the \
            stream periodically. Use `curl -N`, because Swagger UI cannot display streams.""")
    @ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = JournalEventView.class)))
    SseEmitter stream(
            @ParameterObject JournalQuery query,
            @RequestHeader("Last-Event-ID") Optional<@Min(0) Long> lastEventId,
            @Parameter(description = "Starts after this revision.") @RequestParam Optional<@Min(0) Long> after) {
        return manager.open(query.toFilter(), lastEventId.or(() -> after).map(Revision::new));
    }
}
