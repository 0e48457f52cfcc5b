package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.hasSize;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the primary API's responses and the effects of its requests. */
class FailoverApiTest extends FailoverApiTestBase {

    @Test
    void returnsPrimaryWithEtag() throws Exception {
        awaitSteady();

        mvc.perform(withScope("read", get(path("/primary"))))
                .andExpect(status().isOk())
                .andExpect(header().string("ETag", etag()))
                .andExpect(jsonPath("$.primary").value(db + "-a"))
                .andExpect(jsonPath("$.phase").value("STEADY"))
                .andExpect(jsonPath("$.epoch").value(1))
                .andExpect(jsonPath("$.guaranteed.standbys", hasSize(2)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/primary", "/explain"})
    void returnsNotFoundForMissingOrActiveActiveCluster(String endpoint) throws Exception {
        ClusterId active = CLUSTERS.declareActiveActive("web" + CLUSTER_COUNTER.incrementAndGet());

        mvc.perform(withScope("read", get("/api/v1/clusters/nowhere" + endpoint)))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("cluster-not-found"));
        mvc.perform(withScope("read", get("/api/v1/clusters/" + active + endpoint)))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("no-primary"));
        mvc.perform(withScope("operate", post("/api/v1/clusters/" + active + "/failover")))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("no-primary"));
        CLUSTERS.delete(active);
    }

    @Test
    void explainsWhyClusterIsNotBootstrapped() throws Exception {
        CLUSTERS.agent(db, "c").crash();

        mvc.perform(withScope("read", get(path("/primary"))))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("no-primary"))
                .andExpect(jsonPath("$.detail", containsString("`holdfast describe cluster " + db + "`")));
        mvc.perform(withScope("read", get(path("/explain"))))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.primary").doesNotExist())
                .andExpect(jsonPath("$.next[0]", containsString(db + "-c")))
                .andExpect(jsonPath("$.unreachable", hasKey(db + "-c")));
        mvc.perform(withScope("operate", post(path("/switchover"))))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("no-primary"));
    }

    @Test
    void reportsLossOfEachRegionAndZone() throws Exception {
        awaitSteady();
        mvc.perform(withScope("read", get(path("/readiness"))))
                .andExpect(jsonPath("$.status").value("READY"))
                .andExpect(jsonPath("$.failureDomains[0].region").value("eu"))
                .andExpect(jsonPath("$.failureDomains[0].zone").doesNotExist())
                .andExpect(jsonPath("$.failureDomains[1].zone").value("a"))
                .andExpect(jsonPath("$.failureDomains[1].writes").value("BLOCKED"))
                .andExpect(jsonPath("$.failureDomains[1].store").value("UNKNOWN"));
    }

    @Test
    void explainsNextDecision() throws Exception {
        awaitSteady();
        mvc.perform(withScope("read", get(path("/explain"))))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.primary.primary").value(db + "-a"))
                .andExpect(jsonPath("$.verdict").value("HEALTHY"))
                .andExpect(jsonPath("$.automaticFailoverBlockedReason").doesNotExist())
                .andExpect(jsonPath("$.nodes", hasKey(db + "-b")));

        CLUSTERS.agent(db, "b").crash();
        CLUSTERS.agent(db, "c").crash();

        mvc.perform(withScope("read", get(path("/explain"))))
                .andExpect(jsonPath("$.automaticFailoverBlockedReason.code").value("TOO_FEW_STANDBYS"))
                .andExpect(jsonPath("$.unreachable", hasKey(db + "-b")));
    }

    @Test
    void acceptsExecutesAndReportsFailover() throws Exception {
        awaitSteady();

        postAs("operate", "/failover", "{\"target\": \"%s-c\", \"reason\": \"disk\"}".formatted(db))
                .andExpect(status().isAccepted())
                .andExpect(header().string("Location", path("/primary")))
                .andExpect(header().string("ETag", etag()))
                .andExpect(jsonPath("$.phase").value("FENCING"))
                .andExpect(jsonPath("$.epoch").value(2))
                .andExpect(jsonPath("$.activeFailover.kind").value("MANUAL_FAILOVER"))
                .andExpect(jsonPath("$.activeFailover.cause").value("requested by a-operate: disk"));
        mvc.perform(withScope("read", get("/api/v1/failovers/" + db + "-failover-2")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.state").value("RUNNING"));
        reconcileUntil(() -> CLUSTERS.isFullyRecovered(db));

        assertThat(CLUSTERS.agent(db, "c").isPrimary()).isTrue();
        mvc.perform(withScope("read", get("/api/v1/failovers/" + db + "-failover-2")))
                .andExpect(jsonPath("$.state").value("COMPLETED"))
                .andExpect(jsonPath("$.kind").value("MANUAL_FAILOVER"))
                .andExpect(jsonPath("$.startedBy").value("a-operate"))
                .andExpect(jsonPath("$.formerPrimary").value(db + "-a"))
                .andExpect(jsonPath("$.primary").value(db + "-c"))
                .andExpect(jsonPath("$.dataLossSummary").value("None"))
                .andExpect(jsonPath("$.outage").exists())
                .andExpect(jsonPath("$.phases[0].name").value("fence"));
    }

    @Test
    void queriesAgentsAgainInsteadOfRejectingSwitchoverForLateResponses() throws Exception {
        awaitSteady();
        CompletableFuture<Boolean> response = CLUSTERS.agent(db, "a").delayNextQueries(9);

        try {
            postAs("operate", "/switchover", "{}").andExpect(status().isAccepted());
        } finally {
            response.complete(true);
        }

        assertThat(CLUSTERS.eventTypes(db)).doesNotContain(EventType.FAILOVER_REJECTED);
    }

    @Test
    void recordsSwitchoverReason() throws Exception {
        awaitSteady();

        postAs("operate", "/switchover", "{\"reason\": \"new kernel\"}")
                .andExpect(status().isAccepted())
                .andExpect(jsonPath("$.epoch").value(2))
                .andExpect(jsonPath("$.activeFailover.kind").value("SWITCHOVER"))
                .andExpect(jsonPath("$.activeFailover.cause").value("requested by a-operate: new kernel"));
        postAs("operate", "/failover/cancel", "").andExpect(status().isAccepted());

        assertThat(CLUSTERS.eventTypes(db)).contains(EventType.FAILOVER_CANCELLED);
        mvc.perform(withScope("read", get("/api/v1/failovers/" + db + "-failover-2")))
                .andExpect(jsonPath("$.state").value("CANCELLED"));
    }

    @Test
    void showsAndCancelsScheduledSwitchover() throws Exception {
        awaitSteady();
        Instant at = CLUSTERS.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);
        String body = "{\"at\": \"%s\", \"target\": \"%s-c\", \"reason\": \"new kernel\"}".formatted(at, db);

        postAs("operate", "/switchover?dryRun=true", body)
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.scheduled.at").value(at.toString()));
        assertThat(CLUSTERS.primary(db).scheduled()).isEmpty();
        postWithIdempotencyKey("four", "/switchover", body)
                .andExpect(status().isAccepted())
                .andExpect(header().string("ETag", etag()))
                .andExpect(jsonPath("$.phase").value("STEADY"))
                .andExpect(jsonPath("$.scheduled.by").value("a-operate"))
                .andExpect(jsonPath("$.scheduled.from").value(db + "-a"))
                .andExpect(jsonPath("$.scheduled.target").value(db + "-c"))
                .andExpect(jsonPath("$.scheduled.reason").value("new kernel"));
        postWithIdempotencyKey("four", "/switchover", body)
                .andExpect(status().isAccepted())
                .andExpect(header().string("Idempotent-Replayed", "true"));
        assertRejected(
                "/switchover", body, "OPERATION_IN_PROGRESS", "a-operate has already scheduled a switchover for " + at);
        mvc.perform(withScope("read", get(path("/primary"))))
                .andExpect(jsonPath("$.scheduled.at").value(at.toString()));

        postAs("operate", "/switchover/cancel", "")
                .andExpect(status().isAccepted())
                .andExpect(jsonPath("$.scheduled").doesNotExist());
        assertRejected("/switchover/cancel", "", "NO_FAILOVER_IN_PROGRESS", "no switchover is scheduled");

        assertThat(CLUSTERS.eventTypes(db))
                .containsOnlyOnce(EventType.SWITCHOVER_SCHEDULED, EventType.SWITCHOVER_UNSCHEDULED);
    }

    @ParameterizedTest
    @CsvSource({"-PT1S", "PT0S", "P31D"})
    void rejectsScheduleOutsideNextThirtyDays(Duration ahead) throws Exception {
        awaitSteady();
        postAs(
                        "operate",
                        "/switchover",
                        "{\"at\": \"%s\"}".formatted(CLUSTERS.now().plus(ahead)))
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value("at"));
        assertThat(CLUSTERS.primary(db).scheduled()).isEmpty();
    }

    @Test
    void rejectsSchedulingInvalidSwitchover() throws Exception {
        awaitSteady();
        Instant at = CLUSTERS.now().plus(Duration.ofHours(1));
        assertRejected(
                "/switchover",
                "{\"at\": \"%s\", \"target\": \"%s-a\"}".formatted(at, db),
                "NO_CANDIDATE",
                "is already the primary");
        assertRejected("/switchover", "{\"at\": \"%s\", \"epoch\": 9}".formatted(at), "STALE_EPOCH", "is for epoch 9");
        postAs("operate", "/switchover", "{\"at\": \"%s\", \"target\": \"db-x\"}".formatted(at))
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value("target"));
        postAs("operate", "/switchover", "{\"at\": \"tomorrow\"}")
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.errors[0].field").value("at"));
    }

    @Test
    void rejectionsHaveCodeAndDetailAndAreJournaled() throws Exception {
        awaitSteady();
        assertRejected("/failover/cancel", "", "NO_FAILOVER_IN_PROGRESS", "no failover or switchover is in progress");
        assertRejected("/failover", "{\"epoch\": 7}", "STALE_EPOCH", "is for epoch 7");
        assertRejected("/failover", "{\"target\": \"%s-a\"}".formatted(db), "NO_CANDIDATE", "is already the primary");
        CLUSTERS.agent(db, "c").crash();
        assertRejected("/switchover", "{\"target\": \"%s-c\"}".formatted(db), "NO_CANDIDATE", "is unreachable");
        CLUSTERS.agent(db, "b").crash();
        assertRejected("/failover", "{}", "TOO_FEW_STANDBYS", "-b has an unreachable agent");
        CLUSTERS.agent(db, "a").crash();
        assertRejected("/switchover", "{}", "PRIMARY_UNHEALTHY", "-a has an unreachable agent");
        CLUSTERS.agent(db, "b").reconnect();
        CLUSTERS.agent(db, "b").state = PostgresState.RUNNING;
        CLUSTERS.agent(db, "c").reconnect();
        CLUSTERS.agent(db, "c").state = PostgresState.RUNNING;
        postAs("operate", "/failover", "{}").andExpect(status().isAccepted());
        assertRejected("/switchover", "{}", "OPERATION_IN_PROGRESS", "only one operation can run at a time");

        assertThat(CLUSTERS.events(db))
                .filteredOn(event -> event.entry().type() == EventType.FAILOVER_REJECTED)
                .hasSize(7)
                .allSatisfy(event -> assertThat(event.entry().actor()).isEqualTo("a-operate"));
    }

    @Test
    void showsPauseUntilResumed() throws Exception {
        awaitSteady();
        postAs("operate", "/failover/pause", "{\"reason\": \"upgrade\"}")
                .andExpect(status().isAccepted())
                .andExpect(jsonPath("$.paused.by").value("a-operate"))
                .andExpect(jsonPath("$.paused.reason").value("upgrade"));
        mvc.perform(withScope("read", get(path("/explain"))))
                .andExpect(jsonPath("$.automaticFailoverBlockedReason.code").value("PAUSED"));

        postAs("operate", "/failover/resume", "")
                .andExpect(status().isAccepted())
                .andExpect(jsonPath("$.paused").doesNotExist());
        postAs("operate", "/failover/resume", "").andExpect(status().isAccepted());

        assertThat(CLUSTERS.eventTypes(db)).containsOnlyOnce(EventType.FAILOVER_PAUSED, EventType.FAILOVER_RESUMED);
    }

    @Test
    void globalPauseAppliesUntilResumed() throws Exception {
        awaitSteady();
        String pause = "/api/v1/failovers/pause";
        String resume = "/api/v1/failovers/resume";
        String unpaused = etag();
        mvc.perform(withScope("read", get(pause)))
                .andExpect(status().isOk())
                .andExpect(header().doesNotExist("ETag"))
                .andExpect(jsonPath("$.paused").doesNotExist());
        mvc.perform(withBody("{\"reason\": \"storm\"}", withScope("read", post(pause))))
                .andExpect(status().isForbidden());
        mvc.perform(withBody("{}", withScope("operate", post(pause))))
                .andExpect(status().is(422))
                .andExpect(jsonPath("$.errors[0].field").value("reason"));
        Revision before = revision();
        mvc.perform(withBody("{\"reason\": \"storm\"}", withScope("operate", post(pause + "?dryRun=true"))))
                .andExpect(status().isOk())
                .andExpect(header().string("Holdfast-Dry-Run", "true"));
        assertThat(revision()).isEqualTo(before);

        for (int attempt = 0; attempt < 2; attempt++) {
            mvc.perform(withBody("{\"reason\": \"storm\"}", withScope("operate", post(pause)))
                            .header("Idempotency-Key", "pause"))
                    .andExpect(status().isOk())
                    .andExpect(header().string("ETag", "\"" + before.next() + "\""))
                    .andExpect(jsonPath("$.paused.by").value("a-operate"))
                    .andExpect(jsonPath("$.paused.reason").value("storm"));
        }
        assertThat(revision()).isEqualTo(before.next());
        mvc.perform(withScope("read", get(pause)))
                .andExpect(jsonPath("$.paused.reason").value("storm"));
        mvc.perform(withScope("read", get(path("/primary"))).header("If-None-Match", unpaused))
                .andExpect(status().isOk())
                .andExpect(header().string("ETag", "\"" + before.next() + "\""))
                .andExpect(jsonPath("$.paused").doesNotExist())
                .andExpect(jsonPath("$.globalPause.reason").value("storm"));
        mvc.perform(withScope("read", get(path("/explain"))))
                .andExpect(jsonPath("$.automaticFailoverBlockedReason.code").value("PAUSED"));

        mvc.perform(withScope("operate", post(resume)).header("If-Match", unpaused))
                .andExpect(status().isPreconditionFailed());
        for (int attempt = 0; attempt < 2; attempt++) {
            mvc.perform(withScope("operate", post(resume)))
                    .andExpect(status().isOk())
                    .andExpect(jsonPath("$.paused").doesNotExist());
        }
        assertThat(revision()).isEqualTo(before.next().next());
        mvc.perform(withScope("read", get(path("/primary"))))
                .andExpect(header().string("ETag", unpaused))
                .andExpect(jsonPath("$.globalPause").doesNotExist());
    }

    @Test
    void paginatesFailoversNewestFirst() throws Exception {
        awaitSteady();
        for (int round = 0; round < 3; round++) {
            postAs("operate", "/switchover", "{}").andExpect(status().isAccepted());
            reconcileUntil(() -> CLUSTERS.isFullyRecovered(db));
        }
        String list = "/api/v1/failovers?limit=2&cluster=" + db;
        String next = JsonPath.read(
                mvc.perform(withScope("read", get(list)))
                        .andExpect(status().isOk())
                        .andExpect(jsonPath("$.items[*].id", contains(db + "-failover-4", db + "-failover-3")))
                        .andExpect(jsonPath("$.items[*].state", contains("COMPLETED", "COMPLETED")))
                        .andReturn()
                        .getResponse()
                        .getContentAsString(),
                "$.next");

        mvc.perform(withScope("read", get(list + "&after=" + next)))
                .andExpect(jsonPath("$.items[*].id", contains(db + "-failover-2")))
                .andExpect(jsonPath("$.next").doesNotExist());
        mvc.perform(withScope("read", get("/api/v1/failovers")))
                .andExpect(jsonPath("$.items[*].id", hasItem(db + "-failover-2")));
        mvc.perform(withScope("read", get("/api/v1/failovers?cluster=other")))
                .andExpect(jsonPath("$.items", hasSize(0)));
        mvc.perform(withScope("read", get("/api/v1/failovers?after=x")))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.errors[0].field").value("after"));
        mvc.perform(withScope("read", get("/api/v1/failovers/" + db + "-failover-99")))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("failover-not-found"));
    }
}
