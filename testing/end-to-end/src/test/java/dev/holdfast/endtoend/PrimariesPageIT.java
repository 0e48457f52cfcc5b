package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.holdfast.endtoend.FakeControlPort.RecordedRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the status page's view of primaries and its operator actions against a fake API. */
@ExtendWith(ChromiumCondition.class)
class PrimariesPageIT {

    private static final String STEADY = """
            "phase": "STEADY", "phaseDescription": "it takes writes", "guaranteed": {"required": 1, "standbys": ["pg-3", "pg-2"]}""";

    private static final String SWITCHOVER = "/api/v1/clusters/orders/switchover";

    private static final String READINESS = "/api/v1/clusters/orders/readiness";

    private static @Nullable Chromium chromium;

    private final FakeControlPort control = new FakeControlPort(status(3, STEADY, ""));
    private final Page page = browser().newPage();
    private final List<String> consoleErrors = new ArrayList<>();

    @BeforeAll
    static void startBrowser() {
        chromium = Chromium.start();
    }

    @AfterAll
    static void stopBrowser() {
        if (chromium != null) {
            chromium.close();
        }
    }

    private static Chromium browser() {
        if (chromium == null) {
            throw new IllegalStateException("the browser has not been started");
        }
        return chromium;
    }

    @BeforeEach
    void open() {
        page.onConsoleMessage(message -> {
            if (Set.of("error", "warning").contains(message.type())) {
                consoleErrors.add(message.text());
            }
        });
        page.onPageError(consoleErrors::add);
        control.respond("/api/v1/journal?limit=25", 200, "{\"items\": []}");
        control.respond("/api/v1/failovers?limit=100", 200, """
                {"items": [{"id": "orders-3", "cluster": "orders", "state": "COMPLETED", "kind": "AUTOMATIC_FAILOVER",
                  "formerPrimary": "pg-2", "primary": "pg-1", "startedAt": "2026-01-01T10:00:00Z", "outage": "PT2.345678S",
                  "dataLossSummary": "no acknowledged write"}]}""");
        control.respond(READINESS, 200, """
                {"summary": "If pg-1 failed now, pg-2 would be promoted.", "conditions": []}""");
        page.navigate(control.address() + "#token=some-token");
    }

    @AfterEach
    void close() {
        page.context().close();
        control.close();
    }

    /**
     * Builds a status document.
     *
     * @param primary additional fields of the primary
     * @param statusFields additional top-level fields, each followed by a comma
     */
    private static String status(long epoch, String primary, String statusFields) {
        return """
                {"tableRevision": 7, "storeReachable": true, %s "regions": [], "clusters": [
                  {"id": "orders", "nodes": 3, "healthy": 3, "takingTraffic": 3, "panic": false,
                   "primary": {"epoch": %d, "primary": "pg-1", "since": "2026-01-01T10:00:00Z", "pendingDataLossChecks": [],
                               "durabilityRisks": [], %s},
                   "members": [%s, %s, %s]}]}""".formatted(statusFields, epoch, primary, node(1), node(2), node(3));
    }

    private static String node(int number) {
        return """
                {"id": "pg-%d", "region": "eu", "zone": "a", "address": "10.0.0.%1$d:5432", "weight": 1, "role": "%s",
                 "adminState": "ENABLED", "phase": "SERVING", "health": "HEALTHY", "takesTraffic": true,
                 "outstanding": 0}""".formatted(number, number == 1 ? "PRIMARY" : "STANDBY");
    }

    private Locator cluster() {
        return page.getByRole(AriaRole.ARTICLE, new Page.GetByRoleOptions().setName("orders"));
    }

    private Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    private Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    @Test
    void showsSynchronousStandbysAndFailoverHistory() {
        assertThat(cluster()).containsText("pg-1 is primary in epoch 3");
        assertThat(cluster()).containsText("Every acknowledged write is also on at least 1 of pg-2, pg-3.");
        assertThat(cluster()).containsText("Automatic failover from pg-2 to pg-1");
        assertThat(cluster()).containsText("write outage: 2.3 s · data loss: no acknowledged write");
        assertThat(consoleErrors).isEmpty();
    }

    @Test
    void showsFailoverReadinessAsItChanges() {
        assertThat(cluster()).containsText("If pg-1 failed now, pg-2 would be promoted.");

        control.respond(READINESS, 200, """
                {"summary": "If pg-1 failed now, writes would not resume automatically.", "conditions": [
                  {"type": "TOO_FEW_STANDBYS", "blocking": true, "reason": "pg-3 is unreachable",
                   "remedy": "Restore a standby."}]}""");

        cluster().getByText("pg-3 is unreachable. Restore a standby.").waitFor();
        assertThat(cluster()).containsText("writes would not resume automatically");
        assertThat(consoleErrors).isEmpty();
    }

    @Test
    void showsActiveAndBlockedSpares() throws IOException {
        control.respond("/api/v1/failovers?limit=100", 200, """
                {"items": [{"id": "web-1", "cluster": "web", "state": "COMPLETED", "kind": "SPARE_ACTIVATION",
                  "formerPrimary": "web-1", "primary": "web-4", "startedAt": "2026-01-01T10:00:00Z"}]}""");
        control.publishStatus("""
                {"tableRevision": 8, "storeReachable": true, "regions": [], "clusters": [
                  {"id": "web", "nodes": 5, "healthy": 3, "takingTraffic": 2, "panic": false, "members": [],
                   "spares": {"epoch": 2, "shortfall": 1,
                     "active": [{"spare": "web-4", "replacedNode": "web-1", "since": "2026-01-01T10:00:00Z"}],
                     "activating": [{"spare": "web-5", "replacedNode": "web-2", "step": "FENCING", "blocked": "FENCE of web-2: 503"}]}}]}""");

        Locator web = page.getByRole(AriaRole.ARTICLE, new Page.GetByRoleOptions().setName("web"));
        assertThat(web).containsText("web-4 has been active in place of web-1 since");
        assertThat(web)
                .containsText("web-5 is being activated in place of web-2, but is blocked: FENCE of web-2: 503.");
        assertThat(web).containsText("Spare web-4 in place of web-1");
        assertThat(page.locator("#notices")).containsText("Cluster web has too few nodes");
        assertThat(consoleErrors).isEmpty();
    }

    @Test
    void showsBlockedReasonAndRemedy() throws IOException {
        control.publishStatus(status(
                3,
                """
                "phase": "BLOCKED", "phaseDescription": "the failover is blocked", "guaranteed": {"required": 0, "standbys": []},
                "blocked": {"code": "FLAPPING", "reason": "3 failovers in an hour", "remedy": "Find out why."},
                "paused": {"by": "ann", "reason": "new switch", "since": "2026-01-01T10:00:00Z"},
                "scheduled": {"at": "2026-03-01T03:00:00Z", "from": "pg-1", "by": "bob", "reason": "kernel"}""",
                "\"globalPause\": {\"by\": \"eve\", \"reason\": \"storm\", \"since\": \"2026-01-01T10:00:00Z\"},"));

        assertThat(cluster()).containsText("Failover blocked: 3 failovers in an hour (FLAPPING). Find out why.");
        assertThat(cluster()).containsText("Automatic failover is paused for this cluster by ann");
        assertThat(cluster()).containsText("Switchover from pg-1 to the best standby");
        assertThat(page.locator("#notices")).containsText("Automatic failover is paused for all clusters by eve");
        assertThat(page.locator("#notices"))
                .containsText("The primary of orders may be down, and failover is blocked.");
        for (String action : List.of("Acknowledge flapping", "Resume failover", "Cancel switchover")) {
            assertThat(button(action + ", orders")).isVisible();
        }
        assertThat(consoleErrors).isEmpty();
    }

    @Test
    void switchesOverByKeyboardAfterDryRunPreview() {
        control.respond(SWITCHOVER + "?dryRun=true", 200, "{\"epoch\": 4}");
        control.respond(SWITCHOVER, 202, "{\"epoch\": 4}");
        button("Switch over, orders").focus();
        page.keyboard().press("Enter");

        assertThat(dialog()).containsText("pg-1 is shut down cleanly");
        assertThat(dialog()).containsText("Dry run passed: epoch 4 would start immediately.");
        assertThat(page.getByLabel("New primary")).isFocused();
        page.getByLabel("New primary").selectOption("pg-3");
        page.getByLabel("Reason (optional)").fill("kernel update");
        page.keyboard().press("Enter");

        assertThat(dialog()).isHidden();
        assertThat(button("Switch over, orders")).isFocused();
        RecordedRequest switchoverRequest = control.requests().getLast();
        assertThat(switchoverRequest.target()).isEqualTo(SWITCHOVER);
        assertThat(switchoverRequest.body()).isEqualTo("""
                {"target":"pg-3","reason":"kernel update","epoch":3}""");
        assertThat(switchoverRequest.key()).hasSize(32);
        assertThat(control.requests())
                .filteredOn(request -> request.target().equals(SWITCHOVER))
                .hasSize(1);
        assertThat(consoleErrors).isEmpty();
    }

    @Test
    void showsRejectionAndRetriesWithNewIdempotencyKey() {
        control.respond(SWITCHOVER + "?dryRun=true", 200, "{\"epoch\": 4}");
        control.respond(
                SWITCHOVER, 409, "{\"detail\": \"pg-2 and pg-3 are unreachable.\", \"rejection\": \"NO_CANDIDATE\"}");
        button("Switch over, orders").click();
        button("Switch over").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).hasText("pg-2 and pg-3 are unreachable.");

        control.respond(SWITCHOVER, 202, "{\"epoch\": 4}");
        button("Switch over").click();
        assertThat(dialog()).isHidden();
        assertThat(control.requests().stream()
                        .filter(request -> request.target().equals(SWITCHOVER))
                        .map(RecordedRequest::key)
                        .distinct())
                .hasSize(2);
    }

    @Test
    void showsMissingScopeBeforeSubmitting() {
        String pause = "/api/v1/clusters/orders/failover/pause";
        control.respond(
                pause + "?dryRun=true",
                403,
                "{\"detail\": \"POST " + pause + " requires a token with the operate scope.\"}");
        button("Pause failover, orders").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("requires a token with the operate scope");

        button("Pause failover").click();
        assertThat(dialog()).isVisible();
        assertThat(control.requests()).extracting(RecordedRequest::target).containsOnly(pause + "?dryRun=true");
        page.keyboard().press("Escape");
        assertThat(dialog()).isHidden();
        assertThat(button("Pause failover, orders")).isFocused();
    }
}
