package dev.holdfast.failover.serverlog;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.holdfast.api.agent.LogResponse;
import dev.holdfast.failover.primary.FailoverApiTestBase;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.ResultActions;
import org.springframework.web.client.HttpClientErrorException;

class ServerLogApiTest extends FailoverApiTestBase {

    private FakeAgent agent() {
        return CLUSTERS.agent(db, "a");
    }

    private ResultActions getLog(String scope, Object node, String query) throws Exception {
        return mvc.perform(withScope(scope, get("/api/v1/nodes/" + node + "/log" + query)));
    }

    @Test
    void returnsTheLinesWithoutControlCharacters() throws Exception {
        agent().serverLog =
                lines -> new LogResponse(List.of(lines + " lines", "\tFROM \033[2Jt"), Optional.of("stale\007"));

        getLog("admin", agent().node, "")
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.node").value(agent().node.value()))
                .andExpect(jsonPath("$.lines", contains("100 lines", "    FROM \uFFFD[2Jt")))
                .andExpect(jsonPath("$.warning").value("stale\uFFFD"));
        getLog("admin", agent().node, "?lines=7")
                .andExpect(jsonPath("$.lines[0]").value("7 lines"));
        getLog("admin", agent().node, "?lines=1001").andExpect(status().is4xxClientError());
    }

    @Test
    void requiresTheAdminScope() throws Exception {
        getLog("operate", agent().node, "").andExpect(status().isForbidden());
    }

    @Test
    void advisesUpgradingAnAgentOfTheFirstRelease() throws Exception {
        agent().serverLog = _ -> {
            throw HttpClientErrorException.create(HttpStatus.NOT_FOUND, "", new HttpHeaders(), new byte[0], null);
        };

        getLog("admin", agent().node, "")
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.detail", containsString("Upgrade it to version 0.2")));
    }

    @Test
    void namesAnUnreachableAgent() throws Exception {
        agent().unreachable = true;

        getLog("admin", agent().node, "")
                .andExpect(status().isBadGateway())
                .andExpect(jsonPath("$.detail", containsString(agent().node + " is unreachable")));
    }

    @Test
    void rejectsOtherNodes() throws Exception {
        ClusterId web = CLUSTERS.declareActiveActive("web-" + db);
        CLUSTERS.store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(web));
            return change.put(StoreFixtures.node("web-1", web.value(), "eu", "a"));
        });
        try {
            getLog("admin", "web-1", "").andExpect(jsonPath("$.code").value("wrong-kind-of-cluster"));
        } finally {
            CLUSTERS.delete(web);
        }
        getLog("admin", "missing", "").andExpect(jsonPath("$.code").value("node-not-found"));
    }
}
