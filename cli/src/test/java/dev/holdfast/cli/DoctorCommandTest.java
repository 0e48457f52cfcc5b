package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {

    private static final String STATUS = """
            {'storeReachable': true, 'clusters': [{'id': 'db', 'nodes': 3, 'primary': {'phase': 'BLOCKED', 'guaranteed': {}},
              'members': [{'id': 'db-3', 'health': 'HEALTHY'}]}]}""";

    @RegisterExtension
    final TestRun cli = new TestRun();

    @Test
    void listsTheFaultyAgentBeforeItsEffectsAndWarnings() {
        cli.on("GET /status", STATUS)
                .on("GET /clusters/db/readiness", "{}")
                .on(
                        "GET /clusters/db/replication",
                        "{'agents': [{'node': 'db-3', 'finding': 'db-3 has an unreachable agent', 'remedy': 'Resume it.'}]}")
                .on("GET /risks", """
                        {'items': [{'severity': 'WARNING', 'labels': {'plan': 'p'}, 'summary': 'A drill failed.'},
                                   {'severity': 'CRITICAL', 'labels': {'cluster': 'db'}, 'summary': 'Blocked.'}]}""");

        assertThat(cli.run("doctor").assertExit(ExitCode.FAILED).out())
                .containsSubsequence(
                        "CRITICAL  node db-3",
                        "passes its health checks",
                        "Next: Resume it.",
                        "Blocked.",
                        "WARNING   plan p");
    }

    @Test
    void namesEachSinglePointOfFailure() {
        String processes = Map.of("gateway", "ab", "failover", "aa", "health", "ab", "region", "ab").entrySet().stream()
                .flatMap(service -> service.getValue()
                        .chars()
                        .mapToObj(host -> "{'component': '%s-service', 'id': '%c-%s', 'state': 'RUNNING'}"
                                .formatted(service.getKey(), host, UUID.randomUUID())))
                .collect(Collectors.joining(",", "{'processes': [", "]}"));
        cli.on("GET /status", "{}")
                .on("GET /risks", "{}")
                .on("GET /processes", processes)
                .on("GET /store", "{'managed': false}");

        assertThat(cli.run("doctor").assertExit(ExitCode.OK).out())
                .containsSubsequence(
                        "WARNING   failover-service: Single point of failure: it runs on one machine",
                        "WARNING   health-service: Single point of failure: it runs on two machines",
                        "NOTE      store: Single point of failure")
                .doesNotContain("gateway-service", "region-service");
    }

    @Test
    void omitsWhatATeamCannotRead() {
        cli.on("GET /status", "{}")
                .on("GET /risks", "{}")
                .on("GET /processes", 403, "{}")
                .on("GET /store", 403, "{}");

        assertThat(cli.run("doctor").assertExit(ExitCode.OK).out()).contains("No risks found.");
    }

    @Test
    void listsHoldsAndFailsWhileWritesArePaused() {
        cli.on("GET /risks", "{}").on("GET /status", """
                {'clusters': [{'id': 'db', 'primary': {'holds': [
                  {'type': 'KEEP_PRIMARY', 'operation': '7', 'reason': 'it has the slots'},
                  {'type': 'WRITES_PAUSED', 'operation': '7', 'reason': 'the listeners are moving'},
                  {'type': 'SYNCHRONIZE_SLOTS', 'operation': '7', 'reason': 'no risk'}]}}]}""");

        assertThat(cli.run("doctor").assertExit(ExitCode.FAILED).out())
                .containsSubsequence(
                        "CRITICAL  cluster db: writes are paused: the listeners are moving",
                        "holdfast describe operation 7",
                        "WARNING   cluster db: switchovers are held: it has the slots")
                .doesNotContain("no risk");
    }

    @Test
    void failsIfItCannotCheckAndStillWritesABundle(@TempDir Path directory) throws IOException {
        cli.on("GET /status", "{'clusters': []}").on("GET /risks", 503, "{'title': 'Unavailable'}");
        Path bundle = directory.resolve("bundle.zip");

        assertThat(cli.run("doctor --bundle " + bundle)
                        .assertExit(ExitCode.FAILED)
                        .out())
                .contains("UNKNOWN   health-service: Cannot check risks");
        try (ZipFile zip = new ZipFile(bundle.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName)).contains("doctor.json", "status.json", "errors.json");
        }
    }
}
