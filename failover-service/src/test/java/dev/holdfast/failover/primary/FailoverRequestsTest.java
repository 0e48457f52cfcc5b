package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.FailoverPhase;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.ResultActions;

/** Tests authorization, validation, idempotency and dry runs of failover requests. */
class FailoverRequestsTest extends FailoverApiTestBase {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/failover",
                "/switchover/cancel",
                "/switchover",
                "/failover/cancel",
                "/failover/acknowledge",
                "/failover/pause",
                "/failover/resume"
            })
    void rejectsWritesWithReadScope(String command) throws Exception {
        Revision before = revision();
        mvc.perform(post(path(command))).andExpect(status().isUnauthorized());
        postAs("read", command, "{\"reason\": \"no\"}")
                .andExpect(status().isForbidden())
                .andExpect(jsonPath("$.code").value("forbidden"));
        assertThat(CLUSTERS.store.read(view -> view.eventsAfter(before, 10)).orElseThrow())
                .allMatch(event -> event.entry().typeName().equals("ACCESS_DENIED"));
    }

    @Test
    void forcedSwitchoverRequiresAdminScopeAndReason() throws Exception {
        awaitSteady();
        String body = "{\"reason\": \"the consumer is retired\"}";
        postAs("operate", "/switchover?force=true", body).andExpect(status().isForbidden());
        postAs("admin", "/switchover?force=true", "{}")
                .andExpect(jsonPath("$.errors[0].field").value("reason"));
        postAs("admin", "/switchover?force=true", body).andExpect(status().isAccepted());
    }

    @Test
    void allowDataLossRequiresAdminScopeAndReason() throws Exception {
        awaitSteady();
        postAs("operate", "/failover", "{\"allowDataLoss\": true, \"reason\": \"disk failure\"}")
                .andExpect(status().isForbidden())
                .andExpect(jsonPath("$.detail", containsString("allowDataLoss")));
        postAs("admin", "/failover", "{\"allowDataLoss\": true}")
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value("reason"))
                .andExpect(jsonPath("$.errors[0].message", containsString("allowDataLoss")));
        postAs(
                        "admin",
                        "/failover",
                        "{\"allowDataLoss\": true, \"target\": \"%s-a\", \"reason\": \"why\"}".formatted(db))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.rejection").value("NO_CANDIDATE"));
        assertThat(CLUSTERS.epoch(db)).isEqualTo(1);

        postAs("admin", "/failover", "{\"allowDataLoss\": true, \"reason\": \"disk failure\"}")
                .andExpect(status().isAccepted())
                .andExpect(jsonPath("$.activeFailover.allowDataLoss").value("disk failure"));
        mvc.perform(withScope("read", get("/api/v1/failovers/" + db + "-failover-2")))
                .andExpect(jsonPath("$.allowDataLoss").value("disk failure"));
    }

    @ParameterizedTest
    @CsvSource({
        "/failover, {}",
        "/switchover, {}",
        "/failover/acknowledge, ''",
        "/failover/pause, '{\"reason\": \"upgrade\"}'",
        "/failover/resume, ''"
    })
    void enforcesIfMatch(String command, String body) throws Exception {
        awaitSteady();
        Revision before = revision();
        mvc.perform(withBody(body, withScope("operate", post(path(command)))).header("If-Match", "\"1\""))
                .andExpect(status().isPreconditionFailed())
                .andExpect(jsonPath("$.code").value("stale-version"))
                .andExpect(jsonPath("$.errors[0].field").value("If-Match"));
        assertThat(revision()).isEqualTo(before);
        mvc.perform(withBody(body, withScope("operate", post(path(command)))).header("If-Match", etag()))
                .andExpect(status().isAccepted());
    }

    @Test
    void replaysResponseForRepeatedIdempotencyKey() throws Exception {
        awaitSteady();
        String first = postWithIdempotencyKey("one", "/switchover", "{}")
                .andExpect(status().isAccepted())
                .andExpect(header().doesNotExist("Idempotent-Replayed"))
                .andReturn()
                .getResponse()
                .getContentAsString();
        reconcileUntil(() -> CLUSTERS.isFullyRecovered(db));

        postWithIdempotencyKey("one", "/switchover", "{}")
                .andExpect(status().isAccepted())
                .andExpect(header().string("Idempotent-Replayed", "true"))
                .andExpect(content().json(first));
        postWithIdempotencyKey("one", "/switchover", "{\"reason\": \"another\"}")
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.code").value("idempotency-key-reused"));

        assertThat(CLUSTERS.eventTypes(db)).containsOnlyOnce(EventType.FAILOVER_STARTED);
    }

    @Test
    void replaysRejectionForRepeatedIdempotencyKey() throws Exception {
        awaitSteady();
        postWithIdempotencyKey("two", "/failover/cancel", "")
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.rejection").value("NO_FAILOVER_IN_PROGRESS"));
        postAs("operate", "/switchover", "{}").andExpect(status().isAccepted());

        // There is now something to cancel, but the repeated request must get its original response.
        postWithIdempotencyKey("two", "/failover/cancel", "")
                .andExpect(status().isConflict())
                .andExpect(header().string("Idempotent-Replayed", "true"))
                .andExpect(content().contentType(MediaType.APPLICATION_PROBLEM_JSON))
                .andExpect(jsonPath("$.code").value("failover-rejected"))
                .andExpect(jsonPath("$.rejection").value("NO_FAILOVER_IN_PROGRESS"));

        assertThat(CLUSTERS.phase(db)).isEqualTo(FailoverPhase.FENCING);
        assertThat(CLUSTERS.eventTypes(db)).containsOnlyOnce(EventType.FAILOVER_REJECTED);
    }

    @Test
    void dryRunReturnsResultWithoutChanges() throws Exception {
        awaitSteady();
        Revision before = revision();

        postAs("operate", "/failover?dryRun=true", "{}")
                .andExpect(status().isOk())
                .andExpect(header().string("Holdfast-Dry-Run", "true"))
                .andExpect(jsonPath("$.phase").value("FENCING"));
        postAs("operate", "/failover/pause?dryRun=true", "{\"reason\": \"upgrade\"}")
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.paused.reason").value("upgrade"));
        postAs("operate", "/failover/cancel?dryRun=true", "")
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.rejection").value("NO_FAILOVER_IN_PROGRESS"));
        postWithIdempotencyKey("three", "/failover/cancel?dryRun=true", "").andExpect(status().isConflict());

        assertThat(revision()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/failover       | {\"why\": \"?\"}                   | 400 | unknown-field      | why",
                "/switchover     | {\"allowDataLoss\": true}          | 400 | unknown-field      | allowDataLoss",
                "/failover/pause | {\"reason\": \"a\", \"target\": \"b\"} | 400 | unknown-field   | target",
                "/failover/pause | {}                                 | 422 | validation-failed  | reason",
                "/failover/pause | {\"reason\": \" \"}                | 422 | validation-failed  | reason",
                "/failover       | {\"reason\": \"a\\u0000b\"}        | 422 | validation-failed  | reason",
                "/failover       | {\"epoch\": 0}                     | 422 | validation-failed  | epoch",
                "/failover       | {\"target\": \"No Node\"}          | 400 | invalid-value      | target",
                "/failover       | {\"target\": \"db-x\"}             | 422 | validation-failed  | target",
                "/switchover     | {\"target\": \"db-x\"}             | 422 | validation-failed  | target"
            })
    void rejectsInvalidRequestWithFieldAndCode(String command, String body, int status, String code, String field)
            throws Exception {
        awaitSteady();
        Revision before = revision();

        postAs("operate", command, body)
                .andExpect(status().is(status))
                .andExpect(jsonPath("$.code").value(code))
                .andExpect(jsonPath("$.errors[0].field").value(field));

        assertThat(revision()).isEqualTo(before);
    }

    @Test
    void listsValidNodesForUnknownTarget() throws Exception {
        awaitSteady();
        postAs("operate", "/switchover", "{\"target\": \"db-x\"}")
                .andExpect(jsonPath("$.detail", containsString("%1$s-a, %1$s-b, %1$s-c".formatted(db))));
    }

    @Test
    void describesPathsInOpenApiDocument() throws Exception {
        ResultActions described = mvc.perform(get("/v3/api-docs")).andExpect(status().isOk());
        for (String command :
                List.of("failover", "switchover", "switchover/cancel", "failover/cancel", "failover/pause")) {
            described
                    .andExpect(jsonPath("$.paths['/api/v1/clusters/{id}/" + command + "'].post.responses['202']")
                            .exists())
                    .andExpect(jsonPath("$.paths['/api/v1/clusters/{id}/" + command + "'].post.responses['409']")
                            .exists());
        }
        described.andExpect(
                jsonPath("$.paths['/api/v1/clusters/{id}/explain'].get").exists());
        described.andExpect(jsonPath("$.components.schemas['dev.holdfast.api.problem.Problem'].properties.rejection")
                .exists());
    }
}
