package dev.holdfast.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.region.ApiTest;
import dev.holdfast.region.RegionServiceApplication;
import dev.holdfast.region.SettableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;

@SpringBootTest(classes = RegionServiceApplication.class)
@Import(NotesController.class)
@Tag("integration")
class NoteExampleTest extends ApiTest {

    private static final String PATH = "/api/v1/clusters/shop/note";

    @Autowired
    private SettableClock clock;

    @Autowired
    private ReconcilerRuntime runtime;

    @Test
    void noteIsServedAndJournaledUntilItExpires() {
        declareShop();
        declareNote();
        reconcileOnce();
        assertThat(get(PATH)).bodyJson().extractingPath("$.text").isEqualTo("Disk replacement");

        clock.advance(Duration.ofHours(1));
        reconcileOnce();

        expectProblem(call(HttpMethod.GET, PATH), 404, "note-not-found", null);
        assertThat(get("/api/v1/journal?type=NOTE_DECLARED&type=NOTE_EXPIRED&limit=2"))
                .bodyJson()
                .extractingPath("$.items[*].type")
                .asArray()
                .containsExactly("NOTE_EXPIRED", "NOTE_DECLARED");
    }

    @Test
    void noteIsDeletedWithItsCluster() {
        declareShop();
        declareNote();

        expectSuccess(delete("/api/v1/clusters/shop"));

        expectProblem(call(HttpMethod.GET, PATH), 404, "note-not-found", null);
    }

    @Test
    void formatIsUnchanged() {
        StoredFormat.verify(Note.TYPE.kind(), Note.class);
    }

    @Test
    void contributingGuideQuotesThisExample() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String name : List.of("Note", "NoteEvent", "NoteReconciler", "NotesController", "NoteExampleTest")) {
            sources.append(Files.readString(Path.of("src/test/java/dev/holdfast/example", name + ".java")));
        }
        String guide = Files.readString(Path.of("..", "CONTRIBUTING.md"));
        String section =
                guide.substring(guide.indexOf("## Add a resource type"), guide.indexOf("## Change a stored format"));

        assertThat(Pattern.compile("(?s)```java(.*?)```")
                        .matcher(section)
                        .results()
                        .map(block -> block.group(1)))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(sources).containsIgnoringWhitespaces(block));
    }

    private void declareNote() {
        Instant expiry = clock.instant().plus(Duration.ofHours(1));
        expectSuccess(put(PATH, "{\"text\": \"Disk replacement\", \"expiresAt\": \"" + expiry + "\"}"));
    }

    private void reconcileOnce() {
        Controller<ClusterId> controller = runtime.newController(new NoteReconciler(store));
        controller.runOnce();
        controller.stop();
    }
}
