package dev.holdfast.endtoend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import dev.holdfast.quickstart.database.DatabaseNodes;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the console against the real services of the default quickstart. */
@ExtendWith({
    ChromiumCondition.class,
    DefaultQuickstart.class,
    DefaultQuickstart.DiscardAfterAll.class,
    ConsoleTab.Extension.class
})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class QuickstartConsoleIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final RunningQuickstart quickstart;
    private final ConsoleTab tab;
    private final Page page;

    QuickstartConsoleIT(RunningQuickstart quickstart, ConsoleTab tab) {
        this.quickstart = quickstart;
        this.tab = tab;
        this.page = tab.page();
    }

    @Test
    void signsInAndOutByKeyboard() {
        page.navigate(quickstart.console() + "#token=wrong");
        assertThat(page.getByRole(AriaRole.ALERT)).hasText("The token is not valid.");
        assertThat(page).hasURL(quickstart.console());

        Locator token = page.getByLabel("Access token");
        assertThat(token).isFocused();
        tab.press("Shift+Tab", page.getByLabel("Theme"));
        tab.press("Shift+Tab", tab.link("API"));
        tab.press("Shift+Tab", tab.link("Skip to main content"));
        tab.press("Enter", tab.main());
        tab.press("Tab", token);
        page.keyboard().type(quickstart.token());
        tab.press("Enter", tab.main());
        tab.press("Shift+Tab", tab.link("System"));
        tab.press("Enter", tab.main());
        assertThat(page).hasTitle("Store · Holdfast");
        tab.button("Sign out").focus();
        tab.press("Enter", token);
    }

    @Test
    void blocksInjectedScript() {
        page.navigate(quickstart.console());
        Object ran = page.evaluate("""
                () => {
                  const script = document.createElement("script");
                  script.textContent = "window.injected = true";
                  document.head.append(script);
                  return window.injected === true;
                }""");
        assertThat(ran).isEqualTo(false);
        assertThat(tab.takeErrors()).singleElement().asString().contains("Content Security Policy");
    }

    @Test
    void showsNodeFailureAndRecoveryWithoutReload() throws Exception {
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        signIn("");
        assertThat(tab.link("node-2, active, serving")).isVisible();

        quickstart.kill("node-2");
        try {
            assertThat(tab.link("node-2, active, unhealthy")).isVisible();
            assertThat(tab.card("Recent activity")).containsText("Node node-2 is UNHEALTHY");
            tab.assertPageShows("5 of 6");
            tab.link("Cluster sample").click();
            assertThat(tab.row("node-2")).containsText("Unhealthy");
        } finally {
            quickstart.startProcess("node-2");
        }
        awaitText(tab.row("node-2"), "Serving");

        tab.link("node-2").first().click();
        assertThat(tab.card("Health checks")).containsText("Success");
        tab.link("Events").click();
        page.getByLabel("Type").fill("NODE_BECAME_UNHEALTHY");
        tab.button("Filter").click();
        assertThat(tab.card("Timeline")).not().containsText("NODE_BECAME_HEALTHY");
        tab.assertPageShows("NODE_BECAME_UNHEALTHY");
        assertThat(requests)
                .filteredOn(url -> !url.startsWith("data:"))
                .allMatch(url -> url.startsWith(quickstart.console()));
        assertThat(requests).filteredOn(url -> url.endsWith("/main.js")).hasSize(1);
    }

    @Test
    void acknowledgesAndSilencesAlert() throws Exception {
        ControlApi control = quickstart.control();
        signIn("alerts");
        control.put("/api/v1/alert-rules/NODE_DOWN", "{\"pendingPeriod\": \"0s\"}");
        quickstart.kill("node-1");
        try {
            Locator row = tab.row("Node down").filter(new Locator.FilterOptions().setHasText("node-1"));
            awaitText(row, "Runbook");
            row.getByText("Runbook").click();
            assertThat(tab.main()).containsText("Diagnosis");
            assertThat(tab.main()).containsText("unhealthy");
            page.goBack();
            String alert = "alert "
                    + control.get("/api/v1/alerts?rule=NODE_DOWN")
                            .at("/items/0/id")
                            .asLong();

            tab.perform("Acknowledge", alert, Map.of("Comment", "restarting it"));
            assertThat(row).containsText("restarting it");
            tab.perform("Silence", alert, Map.of("Reason", "planned restart"));
            assertThat(row).containsText("Silenced");
            tab.assertPageShows("planned restart");

            tab.perform(
                    "End",
                    "silence "
                            + control.get("/api/v1/silences").at("/items/0/id").asLong(),
                    Map.of());
            assertThat(row).not().containsText("Silenced");
        } finally {
            quickstart.startProcess("node-1");
            control.put("/api/v1/alert-rules/NODE_DOWN", "{}");
        }
        tab.link("Resolved alerts").click();
        awaitText(tab.card("Timeline").getByRole(AriaRole.LIST), "restarting it");
    }

    @Test
    void showsADatabaseThatHasNeverStarted() throws Exception {
        quickstart.control().put("/api/v1/clusters/new", """
                {"type": "POSTGRESQL", "failover": {"onStandbyLoss": "DEGRADE"},
                 "nodes": [{"id": "new-1", "region": "local", "zone": "a", "address": "127.0.0.1:1",
                            "agent": "127.0.0.1:2"}]}""");
        try {
            signIn("clusters/new");
            assertThat(tab.main()).containsText("The cluster has no primary yet.");
            assertThat(tab.card("Connect")).containsText("127.0.0.1:1");
            assertThat(tab.card("Risks")).containsText("new-1");
            tab.screenshot("new-database");

            tab.open("nodes/new-1");
            assertThat(tab.card("Server log")).isVisible();
        } finally {
            quickstart.control().deleteConfirmed("/api/v1/clusters/new");
        }
    }

    @Test
    void chartsRequests() throws Exception {
        signIn("clusters/sample");
        try (OpenLoopLoad _ = OpenLoopLoad.start(quickstart)) {
            assertThat(tab.named(AriaRole.FIGURE, "Requests per second")).containsText(Pattern.compile("[1-9]"));
            assertThat(tab.named(AriaRole.FIGURE, "Mean latency")).containsText(" ms");
        }
        tab.assertPageShows("Errors");
    }

    @Test
    void switchesOverAndShowsTheIncident() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        String formerPrimary = database.primaryNode();
        String target = formerPrimary.equals("db-2") ? "db-3" : "db-2";
        signIn("clusters/db");
        assertThat(tab.row(target)).containsText("Streaming");
        tab.assertPageShows("If " + formerPrimary + " failed now");

        tab.button("Switch over, db").click();
        page.getByLabel("New primary").selectOption(target);
        assertThat(tab.dialog()).containsText("Dry run passed.");
        assertThat(database.primaryNode()).isEqualTo(formerPrimary);
        tab.button("Switch over").click();

        awaitText(tab.row(target), "Primary");
        tab.link("Switchover from " + formerPrimary + " to " + target).first().click();
        awaitText(tab.main(), "Completed");
        assertThat(tab.named(AriaRole.LIST, "Phases").getByRole(AriaRole.LISTITEM))
                .containsText(new String[] {"Fence", "Promote", "Route", "Verify", "Recover"});
        tab.assertPageShows("Write outage");
        database.awaitHealthy(TIMEOUT);
        assertThat(database.primaryNode()).isEqualTo(target);

        tab.open("nodes/" + target);
        tab.assertPageShows("database system is ready to accept connections");
    }

    /** Runs first, so that the pictures for the documentation show nothing of the other tests. */
    @Test
    @Order(1)
    void showsNoRiskAndExplainsAFailover() throws Exception {
        DatabaseControl database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        signIn("");
        assertThat(tab.card("Risks")).containsText("No risks found");
        try (OpenLoopLoad _ = OpenLoopLoad.start(quickstart)) {
            quickstart.databaseNode(database.primaryNode()).killPostmaster();
            awaitText(tab.card("Recent activity"), "write outage");
            database.awaitHealthy(TIMEOUT);
            awaitText(tab.card("Risks"), "No risks found");
            tab.assertPageShows("Requests per second");
            tab.illustrate("overview");
        }
        tab.card("Recent activity").getByText("Automatic failover from").click();
        tab.assertPageShows("Rejoin of");
        tab.illustrate("failover");

        page.getByLabel("Theme").selectOption("dark");
        tab.open("clusters/db");
        tab.assertPageShows("127.0.0.1:" + quickstart.database().gateway().getPort());
        tab.illustrate("cluster");
    }

    /** Runs last, because a restore replaces the database and its timeline. */
    @Test
    @Order(Integer.MAX_VALUE)
    void restoresDroppedTable() throws Exception {
        quickstart.databaseControl().awaitHealthy(TIMEOUT);
        execute("CREATE TABLE public.console_orders AS SELECT generate_series(1, 1000) AS id");
        // The dialog takes whole seconds, and the window begins a moment after the first backup.
        Instant target = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2);
        await().until(() -> Instant.now().isAfter(target));
        execute("DROP TABLE public.console_orders");
        signIn("backups/db");
        tab.assertPageShows("Timeline");

        tab.button("Restore, db").click();
        page.getByLabel("Time (")
                .fill(LocalDateTime.ofInstant(target, Chromium.TIME_ZONE).toString());
        assertThat(tab.dialog()).containsText("Recovery would start from the backup");
        assertThat(tab.dialog()).containsText("you can also restore to a later time");
        tab.illustrate("restore");
        page.getByLabel("Replace the data").selectOption("now");
        page.getByLabel("Type db to confirm").fill("db");
        tab.button("Restore").click();

        assertThat(tab.named(AriaRole.PROGRESSBAR, "Steps completed")).isVisible();
        awaitText(page.locator("h1 + .badge"), "Succeeded");
        tab.assertPageShows("100%");
        quickstart.databaseControl().awaitHealthy(TIMEOUT);
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT count(*) FROM public.console_orders")) {
            rows.next();
            assertThat(rows.getInt(1)).isEqualTo(1000);
        }
    }

    @Test
    void drillsAndCancelsDrPlan() throws Exception {
        quickstart.databaseControl().awaitHealthy(TIMEOUT);
        signIn("dr-plans");
        tab.link("replace-primary").click();
        tab.assertPageShows("Switch over db to the best standby");
        tab.perform("Run drill", "replace-primary", Map.of());
        awaitText(page.locator("h1 + .badge"), "Succeeded");
        tab.assertPageShows("Dry run drill of replace-primary");

        tab.link("replace-primary").click();
        tab.perform("Execute", "replace-primary", Map.of("Reason", "test"));
        assertThat(tab.button("Confirm, approve")).isVisible();
        tab.button("Cancel operation…").click();
        tab.button("Cancel operation").click();
        awaitText(page.locator("h1 + .badge"), "Canceled");
    }

    private void signIn(String route) {
        tab.signIn(quickstart.console(), quickstart.token());
        tab.open(route);
    }

    private static void awaitText(Locator locator, String text) {
        assertThat(locator).containsText(text, new LocatorAssertions.ContainsTextOptions().setTimeout((double)
                        TIMEOUT.toMillis()));
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Connection connect() throws SQLException {
        WriteTraffic.Target database = quickstart.database();
        String url = "jdbc:postgresql://127.0.0.1:" + database.gateway().getPort() + "/postgres?socketTimeout=60";
        return DriverManager.getConnection(url, DatabaseNodes.USER, database.password());
    }
}
