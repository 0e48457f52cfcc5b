package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.holdfast.endtoend.PretendedControlPort.Asked;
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

/** What the status page shows of primaries, and lets operators do about them. The services are pretended. */
@ExtendWith(ChromiumCondition.class)
class PrimariesPageIT {

    private static final String STEADY = """
            "phase": "STEADY", "promise": "it takes writes", "claimed": {"required": 1, "standbys": ["pg-3", "pg-2"]}""";

    private static final String SWITCHOVER = "/api/v1/clusters/orders/switchover";

    private static final String READINESS = "/api/v1/clusters/orders/readiness";

    private static @Nullable Chromium chromium;

    private final PretendedControlPort control = new PretendedControlPort(status(3, STEADY, ""));
    private final Page page = browser().newPage();
    private final List<String> complaints = new ArrayList<>();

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
            throw new IllegalStateException("the browser is started before all tests");
        }
        return chromium;
    }

    @BeforeEach
    void open() {
        page.onConsoleMessage(message -> {
            if (Set.of("error", "warning").contains(message.type())) {
                complaints.add(message.text());
            }
        });
        page.onPageError(complaints::add);
        control.answer("/api/v1/journal?limit=25", 200, "{\"items\": []}");
        control.answer("/api/v1/failovers?limit=100", 200, """
                {"items": [{"id": "orders-3", "cluster": "orders", "state": "COMPLETED", "kind": "AUTOMATIC_FAILOVER",
                  "former": "pg-2", "primary": "pg-1", "startedAt": "2026-01-01T10:00:00Z", "outage": "PT2.345678S",
                  "loss": "no acknowledged write"}]}""");
        control.answer(READINESS, 200, """
                {"summary": "If pg-1 failed now, pg-2 would be promoted.", "conditions": []}""");
        page.navigate(control.address() + "#token=some-token");
    }

    @AfterEach
    void close() {
        page.context().close();
        control.close();
    }

    /**
     * @param primary more members of the primary
     * @param everywhere more members of the status, each with a comma after it
     */
    private static String status(long epoch, String primary, String everywhere) {
        return """
                {"tableRevision": 7, "storeInContact": true, %s "regions": [], "clusters": [
                  {"id": "orders", "nodes": 3, "healthy": 3, "takingTraffic": 3, "panic": false,
                   "primary": {"epoch": %d, "primary": "pg-1", "since": "2026-01-01T10:00:00Z", "openLosses": [],
                               "durabilityRisks": [], %s},
                   "members": [%s, %s, %s]}]}""".formatted(everywhere, epoch, primary, node(1), node(2), node(3));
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
    void showsWhoHoldsEveryWriteAndWhatFailoversCost() {
        assertThat(cluster()).containsText("pg-1 is primary in epoch 3");
        assertThat(cluster()).containsText("Every acknowledged write is also on at least 1 of pg-2, pg-3.");
        assertThat(cluster()).containsText("Automatic failover from pg-2 to pg-1");
        assertThat(cluster()).containsText("no writes for 2.3 s · lost: no acknowledged write");
        assertThat(complaints).isEmpty();
    }

    @Test
    void showsFailoverReadinessAsItChanges() {
        assertThat(cluster()).containsText("If pg-1 failed now, pg-2 would be promoted.");

        control.answer(READINESS, 200, """
                {"summary": "If pg-1 failed now, writes would not resume automatically.", "conditions": [
                  {"type": "TOO_FEW_STANDBYS", "blocking": true, "reason": "pg-3 is unreachable",
                   "remedy": "Restore a standby."}]}""");

        cluster().getByText("pg-3 is unreachable. Restore a standby.").waitFor();
        assertThat(cluster()).containsText("writes would not resume automatically");
        assertThat(complaints).isEmpty();
    }

    @Test
    void showsInWhosePlaceSparesTakeTrafficAndWhatKeepsOthersFromIt() throws IOException {
        control.answer("/api/v1/failovers?limit=100", 200, """
                {"items": [{"id": "web-1", "cluster": "web", "state": "COMPLETED", "kind": "SPARE_ACTIVATION",
                  "former": "web-1", "primary": "web-4", "startedAt": "2026-01-01T10:00:00Z"}]}""");
        control.show("""
                {"tableRevision": 8, "storeInContact": true, "regions": [], "clusters": [
                  {"id": "web", "nodes": 5, "healthy": 3, "takingTraffic": 2, "panic": false, "members": [],
                   "spares": {"epoch": 2, "lacking": 1,
                     "active": [{"spare": "web-4", "lost": "web-1", "since": "2026-01-01T10:00:00Z"}],
                     "called": [{"spare": "web-5", "lost": "web-2", "step": "FENCING", "blocked": "FENCE of web-2: 503"}]}}]}""");

        Locator web = page.getByRole(AriaRole.ARTICLE, new Page.GetByRoleOptions().setName("web"));
        assertThat(web).containsText("web-4 takes traffic in place of web-1 since");
        assertThat(web)
                .containsText("web-5 is called in place of web-2, and can't take traffic yet: FENCE of web-2: 503.");
        assertThat(web).containsText("Spare web-4 in place of web-1");
        assertThat(page.locator("#notices")).containsText("The cluster web lacks nodes");
        assertThat(complaints).isEmpty();
    }

    @Test
    void showsWhyNothingIsDoneAndWhatToDo() throws IOException {
        control.show(
                status(
                        3,
                        """
                "phase": "BLOCKED", "promise": "the reason stands beside it", "claimed": {"required": 0, "standbys": []},
                "blocked": {"code": "FLAPPING", "reason": "3 failovers in an hour", "remedy": "Find out why."},
                "paused": {"by": "ann", "reason": "new switch", "since": "2026-01-01T10:00:00Z"},
                "scheduled": {"at": "2026-03-01T03:00:00Z", "from": "pg-1", "by": "bob", "reason": "kernel"}""",
                        "\"pausedEverywhere\": {\"by\": \"eve\", \"reason\": \"storm\", \"since\": \"2026-01-01T10:00:00Z\"},"));

        assertThat(cluster()).containsText("Not replaced: 3 failovers in an hour (FLAPPING). Find out why.");
        assertThat(cluster()).containsText("Automatic failover is paused here by ann");
        assertThat(cluster()).containsText("Switchover from pg-1 to the best standby");
        assertThat(page.locator("#notices")).containsText("Automatic failover is paused in every cluster by eve");
        assertThat(page.locator("#notices")).containsText("The primary of orders may be lost and is not replaced.");
        for (String action : List.of("Let failovers go on", "Resume failover", "Cancel the switchover")) {
            assertThat(button(action + ", orders")).isVisible();
        }
        assertThat(complaints).isEmpty();
    }

    @Test
    void handsThePrimaryOverByKeyboardOnceItHasSaidWhatWillHappen() {
        control.answer(SWITCHOVER + "?dryRun=true", 200, "{\"epoch\": 4}");
        control.answer(SWITCHOVER, 202, "{\"epoch\": 4}");
        button("Switch over, orders").focus();
        page.keyboard().press("Enter");

        assertThat(dialog()).containsText("pg-1 is stopped in good order");
        assertThat(dialog()).containsText("Possible now: epoch 4 would begin at once.");
        assertThat(page.getByLabel("New primary")).isFocused();
        page.getByLabel("New primary").selectOption("pg-3");
        page.getByLabel("Reason (optional)").fill("kernel update");
        page.keyboard().press("Enter");

        assertThat(dialog()).isHidden();
        assertThat(button("Switch over, orders")).isFocused();
        Asked order = control.asked().getLast();
        assertThat(order.target()).isEqualTo(SWITCHOVER);
        assertThat(order.body()).isEqualTo("""
                {"target":"pg-3","reason":"kernel update","epoch":3}""");
        assertThat(order.key()).hasSize(32);
        assertThat(control.asked())
                .filteredOn(asked -> asked.target().equals(SWITCHOVER))
                .hasSize(1);
        assertThat(complaints).isEmpty();
    }

    @Test
    void tellsWhyARequestIsRefusedAndAsksAnewWithAnotherKey() {
        control.answer(SWITCHOVER + "?dryRun=true", 200, "{\"epoch\": 4}");
        control.answer(SWITCHOVER, 409, "{\"detail\": \"pg-2 and pg-3 don't answer.\", \"refusal\": \"NO_CANDIDATE\"}");
        button("Switch over, orders").click();
        button("Switch over").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).hasText("pg-2 and pg-3 don't answer.");

        control.answer(SWITCHOVER, 202, "{\"epoch\": 4}");
        button("Switch over").click();
        assertThat(dialog()).isHidden();
        assertThat(control.asked().stream()
                        .filter(asked -> asked.target().equals(SWITCHOVER))
                        .map(Asked::key)
                        .distinct())
                .hasSize(2);
    }

    @Test
    void saysBeforehandThatATokenMayOnlyLook() {
        String pause = "/api/v1/clusters/orders/failover/pause";
        control.answer(
                pause + "?dryRun=true",
                403,
                "{\"detail\": \"POST " + pause + " needs a token with the scope operate.\"}");
        button("Pause failover, orders").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("needs a token with the scope operate");

        button("Pause failover").click();
        assertThat(dialog()).isVisible();
        assertThat(control.asked()).extracting(Asked::target).containsOnly(pause + "?dryRun=true");
        page.keyboard().press("Escape");
        assertThat(dialog()).isHidden();
        assertThat(button("Pause failover, orders")).isFocused();
    }
}
