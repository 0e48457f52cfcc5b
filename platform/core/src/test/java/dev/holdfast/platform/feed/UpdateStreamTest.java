package dev.holdfast.platform.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class UpdateStreamTest {

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();
    private static final RoutingPoll POLL = new RoutingPoll("gateway", Revision.NONE, "stream", Revision.NONE);
    private static final RoutingUpdate UNCHANGED = delta(RoutingState.EMPTY, Optional.empty());

    @Test
    void repeatsUpdatesAsEmptyLinesAndEndsWithTheFirstChange() throws Exception {
        RoutingUpdate silent = delta(RoutingState.EMPTY, Optional.of(Instant.EPOCH));
        RoutingUpdate changed = delta(RoutingState.EMPTY.withRevision(new Revision(1)), Optional.empty());
        Iterator<RoutingUpdate> updates =
                List.of(UNCHANGED, silent, silent, changed, changed).iterator();

        assertThat(lines(() -> Optional.of(updates.next())))
                .containsExactly(json(UNCHANGED), "", json(silent), "", json(changed));
    }

    @Test
    void endsAfterTheMaximumNumberOfLines() throws Exception {
        assertThat(lines(() -> Optional.of(UNCHANGED))).hasSize(UpdateStream.MAX_LINES);
    }

    @Test
    void endsWithoutConfirmingTheStateOnceTheStoreIsLost() throws Exception {
        assertThat(lines(() -> {
                    throw new ProblemException(ProblemCode.STORE_UNAVAILABLE, "lost");
                }))
                .containsExactly(json(UNCHANGED));
    }

    private static List<String> lines(UpdateStream.Source source) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        UpdateStream.write(POLL, UNCHANGED, source, JSON, out);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static RoutingUpdate delta(RoutingState state, Optional<Instant> observersSilentSince) {
        return new RoutingUpdate("stream", false, state, Set.of(), observersSilentSince);
    }

    private static String json(RoutingUpdate update) {
        return JSON.writeValueAsString(update);
    }
}
