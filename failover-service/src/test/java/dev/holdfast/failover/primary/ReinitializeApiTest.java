package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import org.junit.jupiter.api.Test;

/** Tests the reinitialization of a standby on operator request. */
class ReinitializeApiTest extends FailoverApiTestBase {

    private NodeId node(String letter) {
        return FakeClusters.node(db, letter);
    }

    private String reinitializePath(String letter) {
        return "/nodes/" + node(letter) + "/reinitialize";
    }

    private long cloneCount(String letter) {
        return CLUSTERS.agent(db, letter).receivedCommands.stream()
                .filter(command -> command.action() instanceof CommandAction.Reinitialize)
                .count();
    }

    @Test
    void clonesStandbyAndReturnsItToQuorum() throws Exception {
        awaitSteady();
        String etag = etag();
        mvc.perform(withBody(
                                "{\"reason\": \"its disk was swapped\"}",
                                withScope("operate", post(path(reinitializePath("b")))))
                        .header("If-Match", etag))
                .andExpect(status().isAccepted())
                .andExpect(header().string("Location", path("/primary")))
                .andExpect(jsonPath("$.pendingReinit[0]").value(node("b").value()));
        postAs("operate", reinitializePath("b"), "{}")
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.rejection").value("OPERATION_IN_PROGRESS"));

        reconcileUntil(() -> CLUSTERS.eventTypes(db).contains(EventType.NODE_CLONED) && CLUSTERS.isFullyRecovered(db));

        assertThat(cloneCount("b")).isPositive();
        assertThat(CLUSTERS.primary(db).record().maintenanceTasks().clones()).isEmpty();
        assertThat(CLUSTERS.primary(db).record().primaryState().guaranteed().standbys())
                .contains(node("b"));
        mvc.perform(withScope("operate", post(path(reinitializePath("b")))).header("If-Match", etag))
                .andExpect(status().isPreconditionFailed());
    }

    @Test
    void clonesOnceForRepeatedRequestAndNeverForDryRun() throws Exception {
        awaitSteady();
        Revision before = revision();
        mvc.perform(withScope("operate", post(path(reinitializePath("b"))).queryParam("dryRun", "true")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.pendingReinit[0]").value(node("b").value()));
        assertThat(revision()).isEqualTo(before);

        postWithIdempotencyKey("clone", reinitializePath("b"), "{}").andExpect(status().isAccepted());
        reconcileUntil(() -> CLUSTERS.eventTypes(db).contains(EventType.NODE_CLONED) && CLUSTERS.isFullyRecovered(db));
        postWithIdempotencyKey("clone", reinitializePath("b"), "{}")
                .andExpect(status().isAccepted())
                .andExpect(header().string("Idempotent-Replayed", "true"));
        assertThat(CLUSTERS.eventTypes(db)).containsOnlyOnce(EventType.NODE_CLONE_REQUESTED);
    }

    @Test
    void explainsRejections() throws Exception {
        awaitSteady();
        assertRejected(reinitializePath("a"), "{}", "NODE_IS_PRIMARY", "switch over");
        assertRejected(reinitializePath("b"), "{\"epoch\": 7}", "STALE_EPOCH", "epoch 7");
        postAs("operate", "/nodes/unknown-node/reinitialize", "{}")
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.code").value("node-not-found"))
                .andExpect(jsonPath("$.detail", containsString("unknown-node")));
        postAs("read", reinitializePath("b"), "{}").andExpect(status().isForbidden());
        CLUSTERS.agent(db, "c").crash();
        assertRejected(reinitializePath("b"), "{}", "TOO_FEW_STANDBYS", "commits would block");
        assertThat(cloneCount("b")).isZero();
        CLUSTERS.agent(db, "c").reconnect();
    }
}
