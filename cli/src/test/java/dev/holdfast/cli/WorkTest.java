package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.TestRun.Request;
import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    private static final String FAILOVERS = "GET /failovers?cluster=db&limit=10";

    private static final String FIRING = "GET /alerts?state=FIRING&limit=1000";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            switchover db --to db-2 --epoch 4          | /clusters/db/switchover       | {'target':'db-2','epoch':4}
            switchover db --at 2026-03-01T13:00:00+01  | /clusters/db/switchover       | {'at':'2026-03-01T12:00:00Z'}
            failover db                                | /clusters/db/failover         | {'allowDataLoss':false}
            failover db --allow-data-loss --reason x   | /clusters/db/failover         | {'reason':'x','allowDataLoss':true}
            pause db --reason x                        | /clusters/db/failover/pause   | {'reason':'x'}
            resume db                                  | /clusters/db/failover/resume  | {}
            pause --all --reason x                     | /failovers/pause              | {'reason':'x'}
            resume --all                               | /failovers/resume             | {}
            unblock db --primary b                     | /clusters/db/failover/acknowledge?primary=b | {}
            degrade db --reason x                      | /clusters/db/failover/degrade | {'reason':'x'}
            cancel --failover db                       | /clusters/db/failover/cancel  | {}
            cancel --scheduled-switchover db           | /clusters/db/switchover/cancel | {}
            drain n --drain-timeout 2m --force         | /nodes/n/drain?force=true     | {'timeout':'2m'}
            enable n                                   | /nodes/n/enable               | {}
            restart web --node a,b --max-unavailable 2 | /clusters/web/rolling-restart | {'maxUnavailable':2,'nodes':['a','b']}
            restart web --force --reason r             | /clusters/web/rolling-restart?force=true | {'reason':'r'}
            evacuate eu --stages 50,100 --hold 500ms   | /regions/eu/evacuations       | {'plan':{'hold':'500ms','movePrimaries':true,'stages':[50,100]}}
            evacuate eu --keep-primaries               | /regions/eu/evacuations       | {'plan':{'movePrimaries':false}}
            failback eu                                | /evacuations/eu-1/failback    | {}
            backup db --type incremental               | /clusters/db/backups          | {'type':'INCREMENTAL'}
            restore db                                 | /restores                     | {'cluster':'db','target':{}}
            restore db --lsn 0/1 --confirm db          | /restores                     | {'cluster':'db','confirm':'db','target':{'lsn':'0/1'}}
            restore db --pause-before-cutover          | /restores                     | {'cluster':'db','pauseBeforeCutover':true,'target':{}}
            approve r --confirm db                     | /restores/r/approve           | {'confirm':'db'}
            discard r                                  | /operations/r/cancel          | {}
            snapshot db s                              | /snapshots                    | {'cluster':'db','name':'s'}
            verify db --backup B                       | /clusters/db/backups/verifications | {'target':{'backup':'B'}}
            drill p                                    | /drills                       | {'plan':'p','mode':'DRY_RUN'}
            execute p --reason x                       | /dr-plans/p/executions        | {'reason':'x'}
            approve op --step s                        | /operations/op/confirm        | {'step':'s'}
            acknowledge 7 --comment x                  | /alerts/7/acknowledge         | {'comment':'x'}
            silence -l node=n --for 1h --reason x      | /silences                     | {'labels':{'node':'n'},'duration':'1h','reason':'x'}
            silence 7 --for 1m --reason x              | /silences                     | {'rule':'R','labels':{'node':'n'},'duration':'1m','reason':'x'}
            cancel op                                  | /operations/op/cancel         | {}
            """)
    void sendsTheRequestOrItsDryRun(String commandLine, String path, String body) {
        String response = "{'id': 'x', 'cluster': 'db', 'version': 1, 'operation': {'id': 'x'}}";
        String dryRun = "POST " + path + (path.contains("?") ? "&" : "?") + "dryRun=true";
        cli.on("POST " + path, 202, response)
                .on(dryRun, response)
                .on("GET /regions/eu/health", "{'evacuation': 'eu-1'}")
                .on("GET /operations/op", "{'type': 'ROLLING_RESTART'}")
                .on("GET /operations/r", "{'type': 'RESTORE'}")
                .on("GET /restores/r", "{'awaitingApproval': true}")
                .on(FIRING, "{'items': []}")
                .on("GET /alerts/7", "{'id': 7, 'rule': 'R', 'labels': {'node': 'n'}}");

        assertThat(cli.run(commandLine).assertExit(ExitCode.OK).out()).doesNotContain("(dry run)");
        assertThat(cli.run(commandLine + " --dry-run").assertExit(ExitCode.OK).out())
                .contains("(dry run)");

        assertThat(cli.requests)
                .filteredOn(request -> request.target().startsWith("POST"))
                .extracting(request -> request.target() + " " + request.body())
                .containsExactly("POST " + path + " " + body, dryRun + " " + body);
    }

    @Test
    void rejectsASilenceWithARepeatedLabel() {
        assertThat(cli.run("silence -l node=db-1 -l node=db-3 --for 1h --reason x")
                        .assertExit(ExitCode.USAGE)
                        .err())
                .contains("--label node is repeated");
        assertThat(cli.requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"db | matches alert/7: It is down.", "dbb | warning: cluster dbb does not exist"})
    void printsWhatASilenceMatches(String cluster, String expected) {
        cli.on("POST /silences", 201, "{'id': 9, 'labels': {'cluster': '" + cluster + "'}}")
                .on(
                        FIRING,
                        "{'items': [{'id': 7, 'labels': {'cluster': 'db', 'node': 'n'}, 'summary': 'It is down.'}]}")
                .on("GET /clusters/dbb", 404, "{'code': 'cluster-not-found'}");

        assertThat(cli.run("silence -l cluster=" + cluster + " --for 1h --reason x")
                        .assertExit(ExitCode.OK)
                        .out())
                .contains(expected);
    }

    @Test
    void showsThatASingleStoreIsUnavailable() {
        cli.on("GET /store", "{'managed': false, 'problems': ['The store has accepted no write.']}");

        assertThat(cli.run("store").out()).startsWith("The store has accepted no write.");
    }

    @Test
    void restoresToATimeAsPostgresPrintsItAndRejectsOneWithoutOffset() {
        cli.on("POST /restores", 202, "{'operation': {'id': 'op'}}");

        cli.run("restore db --time 2026-03-01T12:00:00").assertExit(ExitCode.USAGE);
        cli.run(new StringWriter(), "restore", "db", "--time", "2026-03-01 13:00:00.123456+01")
                .assertExit(ExitCode.OK);

        assertThat(cli.requests)
                .singleElement()
                .extracting(Request::body)
                .asString()
                .contains("2026-03-01T12:00:00.123456Z");
    }

    @Test
    void printsEachStepOnceAndSurvivesAnOutage() {
        String running =
                "{'id': 'op', 'state': 'RUNNING', 'steps': [{'id': 'a', 'state': 'RUNNING'}, {'id': 'b', 'state': 'PENDING'}]}";
        cli.on("POST /nodes/n/drain", 202, running)
                .on("GET /operations/op", running)
                .on("GET /operations/op", 503, "{'title': 'Store is down', 'traceId': '1'}")
                .on("GET /operations/op", 503, "{'title': 'Store is down', 'traceId': '2'}")
                .on("GET /operations/op", running)
                .on("GET /operations/op", """
                        {'id': 'op', 'state': 'SUCCEEDED', 'outcome': 'Drained n', 'endedAt': 'now',
                         'steps': [{'id': 'a', 'state': 'SUCCEEDED', 'detail': '0 in flight'}]}""");

        Result result = cli.run("drain n --wait").assertExit(ExitCode.OK);

        assertThat(result.out()).isEqualTo("operation/op SUCCEEDED: Drained n\n");
        assertThat(result.err().lines().skip(1))
                .containsExactly(
                        "    0.0s  a RUNNING",
                        "    0.5s  retrying: Store is down",
                        "    2.0s  a SUCCEEDED: 0 in flight");
    }

    @Test
    void timeoutLeavesTheWorkRunningAndShowsHowToApprove() {
        cli.on(
                "GET /operations/op",
                "{'id': 'op', 'state': 'WAITING_FOR_OPERATOR', 'steps': [{'id': 's', 'awaitingApproval': true}]}");

        Result result = cli.run("wait operation op --timeout 1s").assertExit(ExitCode.TIMEOUT);

        assertThat(result.err()).contains("holdfast approve op --step s", "holdfast wait operation op");
        assertThat(cli.targets()).hasSize(3).containsOnly("GET /operations/op");
    }

    @Test
    void stopsWaitingWhenTheTokenIsRevoked() {
        cli.on("GET /operations/op", 401, "{'title': 'No'}")
                .run("wait operation op")
                .assertExit(ExitCode.DENIED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            operation  | {'state': 'FAILED', 'endedAt': 't'}                                      | FAILED
            operation  | {'state': 'CANCELLED', 'endedAt': 't'}                                   | FAILED
            operation  | {'state': 'CANCELLING'}                                                  | TIMEOUT
            restore    | {'operation': {'state': 'SUCCEEDED', 'endedAt': 't'}}                    | OK
            restore    | {'operation': {'state': 'FAILED', 'endedAt': 't'}}                       | FAILED
            failover   | {'state': 'COMPLETED'}                                                   | OK
            failover   | {'state': 'BLOCKED'}                                                     | TIMEOUT
            failover   | {'state': 'ABORTED'}                                                     | FAILED
            failover   | {'state': 'CONSISTENCY_CHECK_FAILED'}                                    | FAILED
            evacuation | {'phase': 'MOVING_PRIMARIES'}                                            | TIMEOUT
            evacuation | {'phase': 'EVACUATED'}                                                   | OK
            evacuation | {'phase': 'EVACUATED', 'remainingPrimaries': ['db']}                     | TIMEOUT
            evacuation | {'phase': 'ENDED'}                                                       | FAILED
            drill      | {'state': 'SUCCEEDED', 'endedAt': 't', 'rpo': {'verdict': 'MISSED'}}     | FAILED
            drill      | {'state': 'RUNNING', 'rto': {'verdict': 'MISSED'}}                       | TIMEOUT
            drill      | {'state': 'ABORTED', 'endedAt': 't'}                                     | FAILED
            """)
    void exitCodeFollowsTheResult(String kind, String resource, ExitCode exitCode) {
        cli.on("GET /" + kind + "s/x", resource);
        if (kind.equals("drill")) {
            cli.on("GET /operations/x", "{}");
        }

        Result result = cli.run("wait " + kind + " x --timeout 0s -o json").assertExit(exitCode);

        assertThat(Json.parse(result.out()))
                .isEqualTo(Json.parse(exitCode == ExitCode.TIMEOUT ? "" : resource.replace('\'', '"')));
    }

    @Test
    void awaitsItsOwnFailoverAmongEarlierAndLaterOnes() {
        String earlier = "{'id': 'earlier', 'state': 'COMPLETED', 'endedAt': 't', 'revisions': [10, 19]}";
        cli.on("POST /clusters/db/switchover", 202, "{'cluster': 'db', 'version': 20, 'warnings': ['Slot s is lost']}")
                .on(FAILOVERS, "{'items': [{'id': 'own', 'state': 'RUNNING', 'revisions': [20]}, " + earlier + "]}")
                .on(FAILOVERS, """
                        {'items': [{'id': 'later', 'state': 'COMPLETED', 'endedAt': 't', 'revisions': [30]},
                                   {'id': 'own', 'state': 'ABORTED', 'endedAt': 't', 'revisions': [20, 21]},
                        """ + earlier + "]}");

        assertThat(cli.run("switchover db --wait").assertExit(ExitCode.FAILED).err())
                .startsWith("warning: Slot s is lost")
                .endsWith("error: failover/own ABORTED\n");
    }

    @Test
    void doesNotMistakeAnEarlierFailoverForItsOwn() {
        cli.on("POST /clusters/db/failover", 202, "{'cluster': 'db', 'version': 20}")
                .on(FAILOVERS, "{'items': [{'state': 'COMPLETED', 'endedAt': 't', 'revisions': [19]}]}");

        cli.run("failover db --wait").assertExit(ExitCode.NOT_FOUND);
    }

    @Test
    void rejectsWaitingForAScheduledSwitchoverBeforeSchedulingIt() {
        cli.run("switchover db --at 2026-03-01T12:00:00Z --wait").assertExit(ExitCode.USAGE);

        assertThat(cli.requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            DRY_RUN, check,      INCONCLUSIVE, INCONCLUSIVE, OK
            SCRATCH, check,      INCONCLUSIVE, INCONCLUSIVE, INCONCLUSIVE
            SCRATCH, restore,    MET,          INCONCLUSIVE, INCONCLUSIVE
            SCRATCH, restore,    INCONCLUSIVE, MISSED,       FAILED
            LIVE,    failover,   MET,          MET,          OK
            LIVE,    evacuation, MET,          INCONCLUSIVE, OK
            """)
    void drillSucceedsOnlyIfItMeasuredWhatItShould(String mode, String step, String rto, String rpo, ExitCode exit) {
        cli.on("GET /drills/x", """
                {'state': 'SUCCEEDED', 'endedAt': 't', 'mode': '%s', 'steps': [{'kind': '%s'}],
                 'rto': {'verdict': '%s'}, 'rpo': {'verdict': '%s'}}""".formatted(mode, step, rto, rpo));

        cli.run("wait drill x").assertExit(exit);
    }
}
