package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the console's pages against a fake API, which can produce states that are slow or hard to reach. */
@ExtendWith({ChromiumCondition.class, ConsoleTab.Extension.class})
class ConsolePagesIT {

    /** A text that each route must show. Consecutive routes have different texts. */
    private static final List<Map.Entry<String, String>> PAGES = List.of(
            Map.entry("", "eu deploying (25%), us waiting"),
            Map.entry("clusters", "1 unhealthy"),
            Map.entry("clusters/orders", "Every acknowledged write is also on at least 1 of pg-2, pg-3."),
            Map.entry("clusters/shop", "StripPrefix {\"parts\":\"1\"}"),
            Map.entry("alerts", "Every rule for node pg-3"),
            Map.entry("nodes/pg-3", "syntax error at or near <b>"),
            Map.entry("activity?kind=incidents", "600 ms ± 50 ms"),
            Map.entry("incidents/orders-20260101-100000", "No commit was acknowledged"),
            Map.entry("runbooks/failover-blocked", "may lose acknowledged writes"),
            Map.entry("activity", "write outage 2.3 s"),
            Map.entry("failovers/orders-failover-3", "Detect 1.5 s"),
            Map.entry("deployments", "25% of the traffic, 1 new instance ready"),
            Map.entry("deployments/shop", "History"),
            Map.entry("backups", "Ends at the missing WAL segment 000000010000000000000009"),
            Map.entry("dr-plans", "7 min, objective 5 min"),
            Map.entry("dr-plans/lose-eu", "Fail over orders to region us"),
            Map.entry("drills/drill-1", "Objectives"),
            Map.entry("activity?kind=operations", "No request is in flight."),
            Map.entry("operations/op-1", "pg-2: replaying WAL, 40%"),
            Map.entry("store", "The store is not redundant: store-3 does not stream."),
            Map.entry("versions", "Mixed versions are running: 0.1.0, 0.2.0."),
            Map.entry("tokens", "team=shop"),
            Map.entry("activity?kind=journal", "Declared <b>eu</b>"),
            Map.entry("missing", "Page not found"));

    @AutoClose
    private final FakeControlPort control = new FakeControlPort();

    private final ConsoleTab tab;
    private final Page page;

    ConsolePagesIT(ConsoleTab tab) {
        this.tab = tab;
        this.page = tab.page();
    }

    @BeforeEach
    void signIn() {
        tab.signIn(control.address(), FakeControlPort.TOKEN);
    }

    @Test
    void showsEveryPageInLightTheme() throws IOException {
        visitEveryPage("light");
        assertThat(page.locator("html")).hasAttribute("data-bs-theme", "light");
    }

    @Test
    @Tag("system")
    void showsEveryPageInDarkThemeOnPhone() throws IOException {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        page.setViewportSize(360, 740);
        assertThat(page.locator("html")).hasAttribute("data-bs-theme", "dark");
        visitEveryPage("phone");

        page.getByLabel("Theme").selectOption("light");
        page.reload();
        assertThat(page.locator("html")).hasAttribute("data-bs-theme", "light");
    }

    private void visitEveryPage(String variant) throws IOException {
        for (Map.Entry<String, String> route : PAGES) {
            tab.open(route.getKey());
            tab.assertPageShows(route.getValue());
            tab.screenshot(variant + "/page-" + route.getKey().replaceAll("[/?=]", "-"));
        }
        tab.open("backups");
        tab.button("Restore, orders").click();
        assertThat(tab.button("Repeat dry run")).isVisible();
        tab.assertAccessible();
        page.keyboard().press("Escape");
    }

    @Test
    @Tag("system")
    void summarizesFailoverAndOperationAsOneEntryEach() {
        tab.link("Activity").click();
        Locator entries = tab.card("Timeline").getByRole(AriaRole.LISTITEM);
        assertThat(entries).containsText(new String[] {
            "Drain of shop-1", "write outage 2.3 s", "Deployment of shop", "Node down", "Declared <b>eu</b>", "Disk"
        });
        assertThat(entries).hasCount(6);
        page.getByLabel("Kind").selectOption("Failovers");
        assertThat(entries).hasCount(1);

        tab.link("Automatic failover from pg-2 to pg-1").click();
        assertThat(tab.named(AriaRole.LIST, "Phases").getByRole(AriaRole.LISTITEM))
                .hasText(new String[] {
                    "Detect 1.5 s", "Fence 250 ms", "Promote 500 ms", "Route 60 ms", "Verify 35 ms", "Recover 3 s"
                });
    }

    @Test
    @Tag("system")
    void comparesReleasesAndShowsWhatAWaitingOneLacks() throws IOException {
        tab.open("deployments");
        assertThat(tab.row("Errors").getByRole(AriaRole.CELL)).hasText(new String[] {"0.5% (9)", "0.8% (3)"});
        assertThat(tab.row("95th percentile").getByRole(AriaRole.CELL)).hasText(new String[] {"48 ms", "64 ms"});

        control.respond("/deployments", 200, """
                {"items": [{"id": "shop-4", "application": "shop", "release": {"version": "1.4"}, "state": "RUNNING",
                  "rollout": {"bakeTime": "300s", "strategy": {"type": "ROLLING", "steps": []}},
                  "startedBy": "ann", "startedAt": "2026-01-01T10:00:00Z",
                  "regions": {
                    "eu": {"phase": "BAKING", "share": 100, "ready": 2, "since": "2026-01-01T10:01:00Z",
                      "waitingFor": "ANALYSIS", "waitingSince": "2026-01-01T10:06:00Z",
                      "analysis": {"result": "INCONCLUSIVE", "message": "it has served 0 of 20 requests",
                        "evaluatedAt": "2026-01-01T10:06:00Z", "current": {"requests": 0, "errors": 0, "restarts": 0}}},
                    "us": {"phase": "WAITING", "share": 0, "ready": 0, "since": "2026-01-01T10:00:00Z",
                      "catchingUp": true}}}]}""");
        tab.assertPageShows("for analysis: it has served 0 of 20 requests");
        assertThat(tab.row("Errors").getByRole(AriaRole.CELL)).hasText(new String[] {"–", "–"});
        assertThat(tab.row("us")).containsText("Gets no traffic until");
    }

    @Test
    @Tag("system")
    void showsLagAndReadinessButNeverOutdatedReadiness() {
        tab.open("clusters/orders");
        assertThat(tab.row("pg-3")).containsText("2 MiB");
        assertThat(tab.card("Primary")).containsText("If pg-1 failed now, pg-2 would be promoted.");
        assertThat(tab.card("If a zone or region is lost"))
                .containsText("If zone eu/b were lost, writes would continue.");

        control.respond("/clusters/orders/readiness", 200, """
                {"status": "NOT_READY", "summary": "Writes would not resume.", "conditions": [
                  {"type": "TOO_FEW_STANDBYS", "blocking": true, "reason": "pg-3 is unreachable", "remedy": "Restore it."}]}""");
        assertThat(tab.card("Primary")).containsText("pg-3 is unreachable. Restore it.");

        control.respond("/clusters/orders/readiness", 503, "{\"detail\": \"The store is unavailable.\"}");
        assertThat(tab.card("Primary")).containsText("The store is unavailable.");
        assertThat(tab.card("Primary")).not().containsText("Writes would not resume.");
    }

    @Test
    @Tag("system")
    void chartsTheCountersOfOneGateway() {
        tab.open("clusters/shop");
        serveCounters("09:00", 1000, 10, "5s");
        // Another gateway behind the same load balancer.
        serveCounters("09:01", 900_000, 0, "1s");
        serveCounters("09:00", 1200, 20, "PT13S");

        assertThat(tab.named(AriaRole.FIGURE, "Errors")).containsText("5%");
        assertThat(tab.named(AriaRole.FIGURE, "Mean latency")).containsText("40 ms");
        assertThat(tab.card("Traffic").locator("figure")).hasCount(5);
    }

    @Test
    @Tag("system")
    void showsRequestsThatReachNoNode() throws IOException {
        control.publishStatus(FakeStatus.of("", FakeStatus.application("shop", 1, "\"down\": true,")));
        tab.open("clusters/shop");
        for (int requests : List.of(10, 30)) {
            serveTraffic("""
                    {"startedAt": "2026-01-01T09:00:00Z", "forwarded": [], "unforwarded": {"shop": %d}}""".formatted(requests));
        }

        assertThat(tab.named(AriaRole.FIGURE, "Errors")).containsText("100%");
        assertThat(tab.main()).containsText("Cluster shop has no serving node");
    }

    /** Changes the counters, and waits until the console has received them. */
    private void serveCounters(String startedAt, int responses, int errors, String latency) {
        String traffic = """
                {"startedAt": "2026-01-01T%s:00Z", "forwarded": [
                  {"cluster": "shop", "region": "eu", "responses": %d, "errors": %d, "totalLatency": "%s"}]}""".formatted(startedAt, responses, errors, latency);
        serveTraffic(traffic);
    }

    private void serveTraffic(String traffic) {
        page.waitForResponse(
                response -> response.url().endsWith("/gateway/traffic")
                        && response.text().equals(traffic),
                () -> control.respond("/gateway/traffic", 200, traffic));
    }

    @Test
    @Tag("system")
    void warnsWhileNoObserverRuns() throws IOException {
        control.publishStatus(FakeStatus.of(
                "\"observersSilentSince\": \"2026-01-01T10:00:00Z\",", FakeStatus.application("shop", 2, "")));

        assertThat(tab.main()).containsText("so the health of nodes is unknown. Routing uses the last verdicts.");
    }

    @Test
    @Tag("system")
    void showsBlockedFailoverWithRemedyAndActions() throws IOException {
        control.publishStatus(FakeStatus.of(
                "\"globalPause\": {\"by\": \"eve\", \"reason\": \"storm\", \"since\": \"2026-01-01T10:00:00Z\"},",
                FakeStatus.orders("""
                        "phase": "BLOCKED", "guaranteed": {"required": 0, "standbys": []},
                        "blocked": {"code": "FLAPPING", "reason": "3 failovers in an hour", "remedy": "Find out why."},
                        "paused": {"by": "ann", "reason": "new switch", "since": "2026-01-01T10:00:00Z"},
                        "scheduled": {"at": "2026-03-01T03:00:00Z", "from": "pg-1", "by": "bob", "reason": "kernel"}""")));
        assertThat(tab.main()).containsText("Automatic failover is paused for all clusters by eve");
        assertThat(tab.main()).containsText("The primary of orders may be down, and failover is blocked.");

        tab.open("clusters/orders");
        tab.assertPageShows("Failover blocked: 3 failovers in an hour (FLAPPING). Find out why.");
        assertThat(tab.card("Primary")).containsText("Automatic failover is paused for this cluster by ann");
        assertThat(tab.card("Primary")).containsText("Switchover from pg-1 to the best standby");
        for (String action : List.of("Acknowledge flapping", "Resume failover", "Cancel switchover")) {
            assertThat(tab.button(action + ", orders")).isVisible();
        }
        assertThat(tab.button("Resume globally…")).isVisible();
    }

    @Test
    @Tag("system")
    void offersATeamOnlyTheActionsOfItsScope() throws IOException {
        control.publishStatus(FakeStatus.of(
                "\"globalPause\": {\"by\": \"eve\", \"reason\": \"storm\", \"since\": \"2026-01-01T10:00:00Z\"},",
                FakeStatus.orders(FakeStatus.STEADY)));
        tab.open("backups");
        Locator delete = tab.card("Backups").getByText("Delete…");
        assertThat(delete.first()).isVisible();
        assertThat(tab.button("Resume globally…")).isVisible();

        control.respond("/caller", 200, """
                {"name": "bob", "scopes": ["READ"], "grants": [{"scope": "OPERATE", "clusterLabels": {"team": "shop"}}]}""");
        page.reload();

        assertThat(page.getByText("bob (read; operate for team=shop)")).isVisible();
        assertThat(tab.button("Back up, orders")).isVisible();
        assertThat(delete).hasCount(0);
        assertThat(tab.button("Resume globally…")).isHidden();
    }

    @Test
    @Tag("system")
    void showsTheProblemOfASingleStore() {
        control.respond("/store", 200, """
                {"managed": false, "problems": ["The store has accepted no write."], "nodes": [], "events": []}""");
        tab.open("store");

        assertThat(tab.main()).containsText("The store has accepted no write.");
    }

    @Test
    @Tag("system")
    void showsSparesPanicAndLostDependency() throws IOException {
        control.respond("/failovers", 200, """
                {"items": [{"id": "web-1", "cluster": "web", "state": "COMPLETED", "kind": "SPARE_ACTIVATION", "revisions": [],
                  "formerPrimary": "web-1", "primary": "web-4", "startedAt": "2026-01-01T10:00:00Z", "endedAt": "2026-01-01T10:00:09Z"}]}""");
        control.respond("/clusters/web", 200, "{\"spec\": {\"routes\": []}}");
        control.respond("/clusters/web/availability", 200, """
    {"cluster": "web", "indicator": "REQUESTS", "windowDays": 30, "to": "2026-01-01T10:00:00Z",
     "unobserved": "0s", "minutes": [], "days": []}""");
        control.publishStatus(FakeStatus.of("", FakeStatus.application("web", 5, """
                "panic": true, "lostDependency": "orders",
                "spares": {"epoch": 2, "shortfall": 1,
                  "active": [{"spare": "web-4", "replacedNode": "web-1", "since": "2026-01-01T10:00:00Z"}],
                  "activating": [{"spare": "web-5", "replacedNode": "web-2", "blocked": "FENCE of web-2: 503"}]},""")));
        tab.open("clusters/web");

        tab.assertPageShows("Spare web-4 in place of web-1");
        assertThat(tab.main().innerText())
                .contains(
                        "web-4 has been active in place of web-1 since",
                        "web-5 is being activated in place of web-2, but is blocked: FENCE of web-2: 503.",
                        "Cluster web has too few nodes",
                        "Cluster web is in panic mode",
                        "Cluster web depends on orders, which is down");
    }

    @Test
    @Tag("system")
    void neverShowsUnknownAlertsAsNone() {
        assertThat(tab.link("Alerts 2")).isVisible();

        control.respond("/alerts", 503, "{}");
        assertThat(tab.link("Alerts unknown")).isVisible();
        assertThat(tab.card("Recent activity")).containsText("This list is incomplete or outdated");
        assertThat(tab.main()).containsText("the health of nodes may be outdated");
    }

    @Test
    @Tag("system")
    void leadsWithRisksAndNeverShowsUnknownOnesAsNone() {
        assertThat(tab.link("Overview 2 risks")).isVisible();
        assertThat(tab.main().getByRole(AriaRole.REGION).first().getByRole(AriaRole.LISTITEM))
                .containsText(new String[] {"93% full", "Run holdfast describe node shop-3.", "Single point"});
        tab.open("clusters/orders");
        assertThat(tab.card("Risks").getByRole(AriaRole.LISTITEM)).containsText(new String[] {"93% full"});
        assertThat(tab.card("Risks")).not().containsText("shop-3");

        tab.open("");
        control.respond("/diagnosis", 200, "{\"items\": []}");
        assertThat(tab.card("Risks")).containsText("No risks found");
        control.respond("/diagnosis", 503, "{}");
        assertThat(tab.link("Overview unknown")).isVisible();
        assertThat(tab.card("Risks")).not().containsText("No risks found");
    }

    @Test
    @Tag("system")
    void doesNotLookHealthyWithoutTheStore() throws IOException {
        Locator healthyNode = tab.link("pg-1, primary, serving").locator("rect");
        Object healthyColor = requireNonNull(healthyNode.evaluate("box => getComputedStyle(box).fill"));

        control.publishStatus(FakeStatus.DEFAULT.replace("\"storeReachable\": true", "\"storeReachable\": false"));

        assertThat(tab.connection()).hasText("Outdated");
        assertThat(tab.main()).containsText("so nothing fails over");
        assertThat(tab.card("Summary")).containsText("Unknown");
        assertThat(healthyNode).not().hasCSS("fill", healthyColor.toString());
    }

    @Test
    @Tag("system")
    void showsHowToConnectAndWhatIsDeclared() {
        tab.open("clusters/orders");
        assertThat(tab.row("Read-write")).containsText("postgresql://app@127.0.0.1:6432/shop");
        assertThat(tab.row("Read-only")).containsText("jdbc:postgresql://127.0.0.1:6433/shop?user=app");
        assertThat(tab.card("Declaration").locator("pre").textContent()).endsWith("""
                parameters:
                  wal_compression: "on"
                  work_mem: "16MB"
                hba: []
                nodes:
                  - id: pg-1
                    address: "pg-1.internal:5432\"\
                """);

        control.respond("/clusters/orders", 200, "{\"version\": 5, \"spec\": {}}");
        page.reload();
        assertThat(tab.row("Read-write"))
                .containsText("pg-2.internal:80,pg-3.internal:80/postgres?target_session_attrs=read-write");
    }

    @Test
    @Tag("system")
    void survivesResponseThatItCannotShow() {
        control.respond("/drills/drill-1", 200, "{}");
        tab.open("drills/drill-1");
        assertThat(tab.main()).containsText("This page cannot be shown");

        tab.link("Overview 2 risks").click();
        assertThat(tab.card("Topology")).isVisible();
        assertThat(tab.takeErrors()).isNotEmpty();
    }

    @Test
    @Tag("system")
    void reconnectsAndShowsWhatChangedMeanwhile() throws IOException {
        control.interruptStreams();
        assertThat(tab.connection()).hasText("Reconnecting");
        assertThat(tab.main()).containsText("This gateway is unreachable. Showing the status as of");
        assertThat(tab.link("shop-3, active, unhealthy")).isVisible();

        control.publishStatus(FakeStatus.of("", FakeStatus.application("shop", 4, "")));
        assertThat(tab.connection()).hasText("Live");
        assertThat(tab.link("shop-3, active, serving")).isVisible();
        assertThat(tab.main()).not().containsText("unreachable");
    }

    @Test
    @Tag("system")
    void returnsToThePageAfterTokenExpires() throws IOException {
        tab.open("clusters/orders");
        tab.button("Switch over, orders").click();
        assertThat(tab.dialog()).isVisible();

        control.replaceToken("second-token");
        tab.assertPageShows("The token has expired or was revoked.");
        assertThat(tab.dialog()).isHidden();
        assertThat(page.content()).doesNotContain("pg-1");
        assertThat(page.evaluate("sessionStorage.length")).isEqualTo(0);

        assertThat(page.getByLabel("Access token")).isFocused();
        page.keyboard().type("second-token\n");
        assertThat(tab.card("Primary")).containsText("pg-1 is primary in epoch 3");
    }

    @Test
    @Tag("system")
    void staysUsableWith5000Nodes() throws IOException {
        String[] clusters = IntStream.rangeClosed(0, 100)
                .mapToObj(number -> FakeStatus.application("c" + number, number == 0 ? 4000 : 10, ""))
                .toArray(String[]::new);
        control.publishStatus(FakeStatus.of("", clusters));
        tab.assertPageShows("4,899 of 5,000");
        assertThat(tab.link("1,999 serving in c0")).isVisible();
        assertSmallDocument();
        tab.link("Clusters").click();
        assertThat(tab.main()).containsText("1 to 50 of 101");
        assertSmallDocument();

        tab.link("c0").click();
        assertThat(page.getByRole(AriaRole.ROWHEADER).first()).hasText("c0-4000");
        tab.button("Next").click();
        assertThat(tab.main()).containsText("51 to 100 of 4,000");
        assertSmallDocument();

        // Each keystroke competes with a new status. The best round counts, because a busy machine distorts the others.
        Duration best = Duration.ofDays(1);
        for (int node = 3210; node < 3215; node++) {
            long start = System.nanoTime();
            control.publishStatus(FakeStatus.of("", clusters));
            page.getByLabel("Filter nodes").fill("c0-" + node);
            assertThat(page.getByRole(AriaRole.ROWHEADER)).hasText(new String[] {"c0-" + node});
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            System.out.println("Filtering 4,000 of 5,000 nodes took " + elapsed.toMillis() + " ms");
            best = elapsed.compareTo(best) < 0 ? elapsed : best;
        }
        assertThat(best).isLessThan(Duration.ofSeconds(1));
    }

    private void assertSmallDocument() {
        assertThat(page.locator("*").count()).isLessThan(2000);
    }
}
