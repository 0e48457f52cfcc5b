package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the alerting rules and Compose's Prometheus configuration with promtool. */
class PrometheusRulesIT {

    private static final Shell SHELL = new Shell(Map.of());
    private static final Path HOME = RunningQuickstart.home();
    private static final String TESTS = "testing/end-to-end/src/test/resources/prometheus/rules-test.yaml";

    @BeforeAll
    static void requirePromtool() throws Exception {
        Prometheus.require(SHELL);
    }

    @Test
    void rulesAndComposeConfigurationAreValid() throws Exception {
        SHELL.run("promtool check rules --lint-fatal helm/holdfast/files/prometheus-rules.yaml");
        SHELL.run("promtool check config --syntax-only deploy/compose/monitoring/prometheus.yaml");
    }

    @Test
    void rulesPassTheirUnitTests() throws Exception {
        SHELL.run("promtool test rules " + TESTS);
    }

    @Test
    void everyAlertIsTestedAndDocumented() throws IOException {
        List<String> alerts = values("alert");

        assertThat(HOME.resolve(TESTS)).content().contains(alerts);
        assertThat(HOME.resolve("docs/guides/monitoring.md")).content().contains(alerts);
        List<String> runbooks = values("runbook_url");
        assertThat(runbooks)
                .hasSameSizeAs(alerts)
                .allSatisfy(runbook -> assertThat(HOME.resolve(runbook.replace("http://127.0.0.1:9000", "docs")))
                        .exists());
    }

    private static List<String> values(String key) throws IOException {
        return Pattern.compile(" " + key + ": (\\S+)")
                .matcher(Files.readString(Prometheus.RULES))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
