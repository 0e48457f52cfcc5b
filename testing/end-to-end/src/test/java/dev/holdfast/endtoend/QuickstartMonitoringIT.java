package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs every query of the rules and dashboards on a Prometheus that scrapes the quickstart. A misspelled metric or label
 * is not an error in PromQL, so each one is also looked up.
 */
@ExtendWith(DefaultQuickstart.class)
class QuickstartMonitoringIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path HOME = RunningQuickstart.home();

    /** Metrics that need a fault or a feature that this test lacks. They are looked up in the generated reference. */
    private static final Set<String> NOT_IN_QUICKSTART = Set.of(
            "holdfast_alerts_deliveries_total",
            "holdfast_availability_budget_remaining_ratio",
            "holdfast_availability_ratio",
            "holdfast_drill_last_passed",
            "holdfast_drill_last_rpo_seconds",
            "holdfast_drill_last_rto_seconds",
            "holdfast_drill_last_timestamp_seconds",
            "holdfast_failover_checks_total",
            "holdfast_failover_lost_transactions_total",
            "holdfast_gateway_failures_total",
            "holdfast_gateway_panic_picks_total",
            "holdfast_gateway_rejections_total",
            "holdfast_gateway_retries_total",
            "holdfast_gateway_retry_budget_exhausted_total",
            "holdfast_notifications_total",
            "holdfast_publication_behind_seconds",
            "holdfast_region_latency_seconds",
            "holdfast_region_loss_percent");

    private static final Pattern SELECTOR = Pattern.compile("(\\w+)\\{([^}]*)}");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)[=!~]+\"[^\"]*\"");
    private static final Pattern GROUPING = Pattern.compile("\\b(?:by|on|ignoring) ?\\(([^)]*)\\)");
    private static final Pattern LEGEND_LABEL = Pattern.compile("\\{\\{(\\w+)}}");
    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");
    private static final Pattern BARE_NAME =
            Pattern.compile("\\b(?!(?:and|or|unless|offset)\\b)([a-zA-Z_]\\w*+)(?! *\\()");

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static Prometheus prometheus;

    @BeforeAll
    static void scrapeAfterTrafficAndASwitchover(RunningQuickstart quickstart, @TempDir Path directory)
            throws Exception {
        Prometheus.require(new Shell(Map.of()));
        prometheus = Prometheus.start(quickstart, directory);
        DatabaseControl database = quickstart.databaseControl();
        database.awaitHealthy(TIMEOUT);
        String formerPrimary = database.primaryNode();
        database.switchover();
        database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
        database.awaitHealthy(TIMEOUT);
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            Http.get(quickstart.gateway());
            assertThat(prometheus.query("count_over_time(process_uptime_seconds[1m]) >= 2"))
                    .as("targets that were scraped twice")
                    .hasSize(Prometheus.TARGETS);
            assertThat(prometheus.query("rate(holdfast_gateway_latency_seconds_count[1m]) > 0"))
                    .isNotEmpty();
            assertThat(prometheus.query("holdfast_alerts_firing")).isNotEmpty();
            assertThat(prometheus.query("holdfast_dr_plan_readiness")).isNotEmpty();
            assertThat(prometheus.query("holdfast_failover_outage_seconds_count"))
                    .isNotEmpty();
        });
    }

    @AfterAll
    static void stop() {
        if (prometheus != null) {
            prometheus.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> rulesQueryExistingSeries() throws Exception {
        List<JsonNode> rules = prometheus.rules();
        assertThat(rules).isNotEmpty();
        return rules.stream()
                .map(rule -> dynamicTest(
                        rule.path("name").asString(),
                        () -> verify(rule.path("query").asString())));
    }

    @TestFactory
    List<DynamicTest> dashboardsQueryExistingSeries() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(HOME.resolve("helm/holdfast/files/dashboards"))) {
            for (Path file : files) {
                JsonNode dashboard = JsonMapper.shared().readTree(file);
                for (JsonNode variable : dashboard.path("templating").path("list")) {
                    if (variable.path("type").asString().equals("query")) {
                        tests.add(dynamicTest(
                                file.getFileName() + ": $"
                                        + variable.path("name").asString(),
                                () -> verifyVariable(expand(variable.path("query"), dashboard))));
                    }
                }
                for (JsonNode panel : dashboard.path("panels").findParents("targets")) {
                    for (JsonNode target : panel.path("targets")) {
                        tests.add(dynamicTest(
                                file.getFileName() + ": " + panel.path("title").asString(),
                                () -> verifyPanel(
                                        expand(target.path("expr"), dashboard),
                                        target.path("legendFormat").asString(""))));
                    }
                }
            }
        }
        assertThat(tests).isNotEmpty();
        return tests;
    }

    @Test
    void noProcessIsReportedAsDown() throws Exception {
        List<JsonNode> rules = prometheus.rules().stream()
                .filter(rule ->
                        rule.path("name").asString().matches("Holdfast(Service|Process)Down|.*FeedDisconnected"))
                .toList();

        assertThat(rules)
                .hasSize(3)
                .allSatisfy(rule -> await().atMost(TIMEOUT)
                        .pollDelay(Duration.ZERO)
                        .until(() -> prometheus.query(rule.path("query").asString()), List::isEmpty));
    }

    /** Replaces the declared variables as Grafana does. Any other variable remains, and matches no series. */
    private static String expand(JsonNode query, JsonNode dashboard) {
        String expanded = query.asString().replace("$__rate_interval", "1m");
        for (JsonNode variable : dashboard.path("templating").path("list")) {
            expanded = expanded.replace(
                    "$" + variable.path("name").asString(),
                    variable.path("allValue").asString(Prometheus.INSTALLATION));
        }
        return expanded;
    }

    private static void verifyVariable(String query) throws Exception {
        MatchResult call = LABEL_VALUES.matcher(query).results().findFirst().orElseThrow();
        assertThat(prometheus.labelNames(call.group(1))).as(query).contains(call.group(2));
    }

    private static void verifyPanel(String query, String legend) throws Exception {
        assertThat(query).doesNotContain("$");
        List<String> legendLabels = groups(LEGEND_LABEL, legend);
        assertThat(verify(query)).as("labels of %s", query).containsAll(legendLabels);
        for (JsonNode sample : prometheus.query(query)) {
            assertThat(legendLabels).as("legend of %s", sample).allMatch(sample.path("metric")::has);
        }
    }

    /** Runs the query, asserts that its metrics and labels exist, and returns the label names of those metrics. */
    private static Set<String> verify(String query) throws Exception {
        prometheus.query(query);
        Set<String> labels = new HashSet<>();
        for (MatchResult selector : SELECTOR.matcher(query).results().toList()) {
            List<MatchResult> matchers =
                    MATCHER.matcher(selector.group(2)).results().toList();
            Set<String> existing = labelNames(selector.group(1), matchers);
            assertThat(existing)
                    .as("labels of the series %s", selector.group())
                    .isNotEmpty()
                    .containsAll(groups(MATCHER, selector.group(2)));
            labels.addAll(existing);
        }
        for (String grouping : groups(GROUPING, query)) {
            assertThat(labels).as("labels of %s", query).containsAll(List.of(grouping.split(", ?", -1)));
        }
        String operators =
                GROUPING.matcher(SELECTOR.matcher(query).replaceAll("")).replaceAll("");
        assertThat(groups(BARE_NAME, operators))
                .as("selectors without braces in %s", query)
                .isEmpty();
        return labels;
    }

    private static Set<String> labelNames(String metric, List<MatchResult> matchers) throws Exception {
        if (metric.equals("ALERTS")) {
            return Set.of("installation", "alertname", "alertstate", "severity");
        }
        if (NOT_IN_QUICKSTART.contains(metric)) {
            return documentedLabelNames(metric);
        }
        // A series for a bad outcome appears only when that outcome first occurs.
        List<String> required = matchers.stream()
                .filter(matcher -> !matcher.group(1).equals("outcome"))
                .map(MatchResult::group)
                .toList();
        return prometheus.labelNames(metric + "{" + String.join(",", required) + "}");
    }

    private static Set<String> documentedLabelNames(String metric) throws IOException {
        Set<String> names = new HashSet<>();
        for (String line : Files.readAllLines(HOME.resolve("docs/reference/metrics.md"))) {
            if (line.contains("| `" + metric + "` |")) {
                names.addAll(List.of("installation", "job", "instance"));
                names.addAll(groups(Pattern.compile("`(\\w+)`"), line.split("\\|", -1)[5]));
            }
        }
        return names;
    }

    private static List<String> groups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
