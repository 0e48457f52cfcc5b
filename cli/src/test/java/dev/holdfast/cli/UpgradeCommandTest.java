package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command for major upgrades. */
class UpgradeCommandTest {

    private static final String EARLIER =
            "{'id': 'cutover-1', 'kind': 'cutover', 'state': 'SKIPPED', 'endedAt': 't', 'detail': 'Earlier attempt.'}";
    private static final String ACCEPTED =
            "{'id': 'u', 'steps': [" + EARLIER + ", {'id': 'cutover-2'}, {'id': 'await-approval-2'}]}";

    @RegisterExtension
    final TestRun cli = new TestRun();

    private static String waiting(String serving, String state, String detail) {
        return """
                {'id': 'u', 'type': 'UPGRADE', 'cluster': 'db', 'state': 'WAITING_FOR_OPERATOR', 'parameters': {'serving': '%s'},
                 'steps': [%s, {'id': 'cutover-2', 'kind': 'cutover', 'state': '%s', 'endedAt': 't', 'detail': '%s'},
                   {'id': 'await-approval-2', 'kind': 'await-approval', 'startedAt': 't', 'awaitingApproval': true}]}""".formatted(serving, EARLIER, state, detail);
    }

    @Test
    void showsTheWarningsOfThePreflightCheck() {
        cli.on(
                "POST /clusters/db/upgrades?dryRun=true",
                "{'operation': {'steps': [{'id': 'copy-data'}]}, 'warnings': ['Fewer nodes.']}");

        Result result = cli.run("upgrade db --to-cluster db18 --dry-run").assertExit(ExitCode.OK);

        assertThat(result.out()).contains("Would start an upgrade of cluster db to db18", "copy-data");
        assertThat(result.err()).contains("warning: Fewer nodes.");
    }

    @Test
    void succeedsWhenTheListenersHaveMoved() {
        cli.on("POST /clusters/db/upgrades/cutover", 202, ACCEPTED)
                .on("GET /operations/u", waiting("db18", "SUCCEEDED", "Cluster db18 is serving."));

        Result result = cli.run("upgrade db --cutover --wait").assertExit(ExitCode.OK);

        assertThat(result.out()).contains("Cluster db18 is serving.");
        assertThat(result.err())
                .contains("holdfast upgrade db --finish", "holdfast upgrade db --rollback")
                .doesNotContain("Earlier");
    }

    @Test
    void failsWhenTheOldClusterHasResumed() {
        cli.on("POST /clusters/db/upgrades/cutover", 202, ACCEPTED)
                .on("GET /operations/u", waiting("db", "SKIPPED", "Too slow."));

        assertThat(cli.run("upgrade db --cutover --time-limit 2s --wait")
                        .assertExit(ExitCode.FAILED)
                        .err())
                .contains("error: Too slow.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade db", "upgrade db --cutover --finish", "upgrade db --finish --skip-comparison"})
    void needsExactlyOneRequest(String command) {
        cli.run(command).assertExit(ExitCode.USAGE);
    }
}
