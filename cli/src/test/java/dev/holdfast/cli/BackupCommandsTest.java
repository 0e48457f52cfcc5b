package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands for backups, snapshots, verifications and paused restores. */
class BackupCommandsTest {

    private static final String WAITING = """
            'operation': {'id': 'r', 'type': 'RESTORE', 'cluster': 'db', 'state': 'WAITING_FOR_OPERATOR',
                          'parameters': {'inPlace': true}, 'steps': [{'id': 'await-approval', 'awaitingApproval': true}]},
            'awaitingApproval': true""";

    private static final String PREVIEW = "{" + WAITING + ", 'preview': {'uri': 'postgresql://h:5433/postgres'}}";

    @RegisterExtension
    final TestRun cli = new TestRun();

    @Test
    void listsBackupsWithWindowsAndProblems() {
        cli.on("GET /clusters/db/backups", """
                {'backups': [{'label': 'B1'}], 'problems': ['Segment 07 is missing.'],
                 'windows': [{'timeline': 1, 'untilLsn': '0/7000000', 'missingSegment': '07'}]}""");

        Result table = cli.run("get backups --cluster db").assertExit(ExitCode.OK);

        assertThat(table.out()).containsSubsequence("B1", "Recovery windows:", "MISSING-SEGMENT", "0/7000000");
        assertThat(table.err()).contains("warning: Segment 07 is missing.");
        assertThat(Json.parse(cli.run("get backups --cluster db -o json").out()).propertyNames())
                .contains("items", "windows", "problems");
    }

    @Test
    void selectsSecondRepository() {
        cli.on("GET /clusters/db/backups", """
                {'backups': [{'label': 'B1'}], 'problems': [], 'secondRepository': {'backups': [{'label': 'B2'}]}}""")
                .on("DELETE /snapshots/db/before?repository=SECOND", 202, "{'id': 'op'}")
                .on("DELETE /clusters/db/backups/B2?repository=SECOND", 202, "{'id': 'op'}");

        assertThat(cli.run("get backups --cluster db --repository second").out())
                .contains("B2")
                .doesNotContain("B1");
        cli.run("snapshot db before --delete --repository second").assertExit(ExitCode.OK);
        cli.run("backup db --delete B2 --repository second").assertExit(ExitCode.OK);
    }

    @Test
    void doesNotCallAnUnreadableRepositoryEmpty() {
        cli.on("GET /clusters/db/backups", "{'backups': [], 'problems': ['Connection refused']}");

        assertThat(cli.run("get backups --cluster db").err()).isEqualTo("warning: Connection refused\n");
    }

    @Test
    void deletesBackupWithItsDependents() {
        cli.on("DELETE /clusters/db/backups/B1?cascade=true&dryRun=true", "{'parameters': {'labels': ['B1', 'B2']}}");

        assertThat(cli.run("backup db --delete B1 --cascade --dry-run")
                        .assertExit(ExitCode.OK)
                        .out())
                .contains("the deletion of backup B1", "B2");
        cli.run("backup db --cascade").assertExit(ExitCode.USAGE);
        cli.run("backup db --delete B1 --type full").assertExit(ExitCode.USAGE);
    }

    @Test
    void listsAndDeletesSnapshots() {
        cli.on("GET /snapshots?cluster=db&limit=6", "{'items': [{'snapshot': 'before', 'label': 'B1'}]}")
                .on("DELETE /snapshots/db/before", 202, "{'id': 'op'}")
                .on("GET /operations/op", "{'id': 'op', 'state': 'SUCCEEDED', 'endedAt': 't'}");

        assertThat(cli.run("get snapshots --cluster db --limit 5")
                        .assertExit(ExitCode.OK)
                        .out())
                .containsSubsequence("NAME", "before", "B1");
        cli.run("get snapshots").assertExit(ExitCode.USAGE);
        cli.run("snapshot db before --delete --wait").assertExit(ExitCode.OK);
    }

    @Test
    void failedVerificationExitsWithItsProblem() {
        cli.on("POST /clusters/db/backups/verifications", 202, "{'id': 'op'}")
                .on("GET /operations/op", "{'state': 'FAILED', 'endedAt': 't', 'outcome': 'Page 3 is damaged.'}");

        assertThat(cli.run("verify db --wait").assertExit(ExitCode.FAILED).err())
                .contains("Page 3 is damaged.");
    }

    @Test
    void pausedRestoreReturnsOnceItsCopyAcceptsConnections() {
        cli.on("POST /restores", 202, "{'operation': {'id': 'r'}}")
                .on("GET /restores/r", "{" + WAITING + "}")
                .on("GET /restores/r", PREVIEW);

        Result result = cli.run("restore db --pause-before-cutover --wait").assertExit(ExitCode.OK);

        assertThat(result.out()).contains("restore/r awaits approval", "postgresql://h:5433/postgres");
        assertThat(result.err()).contains("holdfast approve r --confirm db", "holdfast discard r");
        assertThat(cli.run("get restore r").out()).contains("postgresql://h:5433/postgres");
        cli.run("wait restore r --timeout 0s").assertExit(ExitCode.TIMEOUT);
    }

    @ParameterizedTest
    @CsvSource({"SUCCEEDED, OK", "SKIPPED, FAILED"})
    void discardSucceedsOnlyIfTheCopyWasDeleted(String step, ExitCode exitCode) {
        cli.on("POST /operations/r/cancel", 202, "{'id': 'r'}")
                .on("GET /restores/r", PREVIEW)
                .on("GET /restores/r", """
                        {'operation': {'state': 'CANCELLED', 'endedAt': 't', 'steps': [{'id': 'discard', 'state': '%s'}]}}""".formatted(step));

        cli.run("discard r --wait").assertExit(exitCode);
    }

    @Test
    void discardLeavesAnApprovedRestoreAlone() {
        cli.on("GET /restores/r", "{'awaitingApproval': false}");

        cli.run("discard r").assertExit(ExitCode.REJECTED);

        assertThat(cli.targets()).containsExactly("GET /restores/r");
    }
}
