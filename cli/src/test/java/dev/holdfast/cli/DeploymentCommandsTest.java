package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeploymentCommandsTest {

    private static final String START = "POST /deployments";
    private static final String POLL = "GET /deployments/shop-4";
    private static final String LATEST = "GET /deployments?application=shop&limit=1";

    @RegisterExtension
    final TestRun cli = new TestRun();

    /** @param regions for each of eu and us, the phase, the share and any other fields, separated by spaces */
    private static String deployment(int number, String state, String... regions) {
        StringBuilder fields = new StringBuilder();
        for (int i = 0; i < regions.length; i++) {
            String[] words = regions[i].split(" ", 3);
            fields.append(i == 0 ? "'eu'" : ", 'us'")
                    .append(": {'phase': '%s', 'share': %s, 'ready': 1%s%s}"
                            .formatted(
                                    words[0],
                                    words[1],
                                    number > 1 ? ", 'previousRelease': 1" : "",
                                    words.length > 2 ? ", " + words[2] : ""));
        }
        boolean ended = List.of("SUCCEEDED", "FAILED", "ABORTED", "SUPERSEDED").contains(state);
        return """
        {'id': 'shop-%d', 'application': 'shop', 'state': '%s', %s 'regions': {%s},
         'release': {'version': 'v%1$d', 'environment': {'KEY': '***'}, 'container': {'image': 'old', 'port': 80}},
         'rollout': {'bakeTime': '300s', 'strategy': {'type': 'CANARY', 'steps': [{}, {}]}}}""".formatted(number, state, ended ? "'endedAt': 't'," : "", fields);
    }

    private void history(String... newestFirst) {
        cli.on(LATEST, "{'items': [" + newestFirst[0] + "]}")
                .on(
                        "GET /deployments?application=shop&limit=100",
                        "{'items': [" + String.join(",", newestFirst) + "]}");
    }

    private List<String> writes() {
        return cli.requests.stream()
                .filter(request -> request.target().startsWith("POST"))
                .map(request -> request.target() + " " + request.body())
                .toList();
    }

    @Test
    void deploysAFileAndPrintsEachChangeOnceDespiteAnOutage() {
        String lacking = "DEPLOYING 10 'waitingFor': 'ANALYSIS', 'analysis': {'message': 'too few requests'}";
        cli.input = "application: shop\nrelease: {version: 1.10}";
        cli.on(START, 202, deployment(4, "RUNNING", "WAITING 0"))
                .on(POLL, deployment(4, "RUNNING", lacking))
                .on(POLL, 503, "{'title': 'Store is down'}")
                .on(POLL, deployment(4, "RUNNING", lacking))
                .on(POLL, deployment(4, "RUNNING", "BAKING 100"))
                .on(POLL, deployment(4, "SUCCEEDED", "DONE 100", "WAITING 0 'catchingUp': true"));

        Result result = cli.run("deploy -f -").assertExit(ExitCode.OK);

        assertThat(writes()).containsExactly(START + " {'application':'shop','release':{'version':1.10}}");
        assertThat(result.err()).isEqualTo("""
        Started deployment shop-4 of version v4 (CANARY). Ctrl-C only stops waiting; continue with: \
        holdfast wait deployment shop-4
            0.0s  eu: DEPLOYING, step 1 of 2, 10% of the traffic on the new release, 1 ready
            0.0s  eu: waiting for analysis: too few requests
                  holdfast rollout promote shop --deployment shop-4
            0.5s  retrying: Store is down
            1.5s  eu: BAKING, 100% of the traffic on the new release, bake time 300s
            2.0s  eu: DONE, 100% of the traffic on the new release
            2.0s  us: WAITING, gets no traffic until it has caught up
        """);
        assertThat(result.out()).startsWith("deployment/shop-4 (version v4) SUCCEEDED\n");
    }

    @Test
    void optionsChangeTheLatestReleaseAndKeepTheRestOfThePlan() {
        history(deployment(3, "FAILED", "ROLLED_BACK 0"));
        cli.on(START + "?dryRun=true", deployment(4, "RUNNING")).on("GET /applications/shop", """
        {'spec': {'rollout': {'waves': [['eu']], 'strategy': {'type': 'ROLLING', 'steps': [], 'maxSurge': 2}}}}""");

        Result result = cli.run("deploy shop --version v4 --image new --strategy blue-green --dry-run")
                .assertExit(ExitCode.OK);

        assertThat(writes())
                .containsExactly(START + "?dryRun=true {'application':'shop',"
                        + "'release':{'version':'v4','environment':{'KEY':'***'},'container':{'image':'new','port':80}},"
                        + "'rollout':{'waves':[['eu']],'strategy':{'type':'BLUE_GREEN','maxSurge':2}}}");
        assertThat(result.err()).contains("those of deployment shop-3 (version v3, FAILED)");
        assertThat(result.out()).startsWith("Would start deployment shop-4").endsWith("(dry run)\n");
        assertThat(cli.targets()).doesNotContain(POLL);
    }

    @Test
    void optionsOverrideTheFile() {
        cli.input = "{\"release\": {\"version\": \"a\", \"command\": [\"run\"]}}";
        cli.on(START, 202, deployment(4, "RUNNING"));

        cli.run("deploy shop -f - --artifact http://f/b --sha256 00 --no-wait").assertExit(ExitCode.OK);
        cli.run("deploy shop --redeploy shop-2 --no-wait").assertExit(ExitCode.OK);

        assertThat(cli.targets()).containsOnly(START);
        assertThat(writes())
                .containsExactly(
                        START
                                + " {'release':{'version':'a','command':['run'],'artifact':{'url':'http://f/b','sha256':'00'}},'application':'shop'}",
                        START + " {'application':'shop','redeploy':'shop-2'}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        deploy shop                                 | {}
        deploy shop --image new                     | {}
        deploy shop --version 1                     | {}
        deploy shop --version 1 --artifact http://f | {}
        deploy shop --version 1 --redeploy shop-1   | {}
        deploy shop -f - --strategy fast            | {}
        deploy shop -f missing.yaml                 | {}
        deploy shop -f -                            | application: other
        deploy shop -f -                            | []
        deploy shop -f - --version 1                | release: one
        deploy -f -                                 | release: {}
        rollout                                     | {}
        rollout abort other --deployment shop-4     | {}
        """)
    void rejectsInvalidArgumentsWithoutChangingAnything(String commandLine, String file) {
        cli.input = file;
        cli.on(LATEST, "{'items': []}").on(POLL, deployment(4, "RUNNING"));

        cli.run(commandLine).assertExit(ExitCode.USAGE);

        assertThat(writes()).isEmpty();
    }

    @Test
    void unsetVariableDoesNotSelectAnotherApplication() {
        cli.run(new StringWriter(), "rollout", "abort", "").assertExit(ExitCode.USAGE);

        assertThat(cli.requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        SUCCEEDED    | DONE 100                       | DONE 100         | OK
        RUNNING      | AWAITING_SCALE_DOWN 100        | BAKING 100       | TIMEOUT
        PAUSED       | DEPLOYING 10                   | WAITING 0        | TIMEOUT
        HALTED       | ROLLING_BACK 50 'failure': 'x' | WAITING 0        | TIMEOUT
        HALTED       | ROLLING_BACK 0 'failure': 'x'  | DEPLOYING 25     | FAILED
        HALTED       | ROLLED_BACK 100 'failure': 'x' | WAITING 0        | FAILED
        RUNNING      | ROLLING_BACK 0 'failure': 'x'  | DEPLOYING 25     | FAILED
        ROLLING_BACK | ROLLING_BACK 0 'failure': 'x'  | ROLLING_BACK 100 | TIMEOUT
        ROLLING_BACK | ROLLING_BACK 0                 | ROLLED_BACK 0    | FAILED
        ABORTED      | ROLLED_BACK 0                  | ROLLED_BACK 0    | FAILED
        SUPERSEDED   | BAKING 100                     | BAKING 100       | FAILED
        """)
    void exitCodeFollowsTheResultOnceTrafficHasReturned(String state, String eu, String us, ExitCode exitCode) {
        String deployment = deployment(4, state, eu, us);
        history(deployment);
        cli.on(POLL, deployment).on(START, 202, deployment);

        cli.run("deploy shop --redeploy shop-1 --timeout 0s").assertExit(exitCode);
        cli.run("wait deployment shop-4 --timeout 0s").assertExit(exitCode);
        cli.run("rollout status shop --timeout 0s").assertExit(exitCode);
        String json = cli.run("rollout status shop --no-wait -o json")
                .assertExit(exitCode)
                .out();

        assertThat(Json.text(Json.parse(json), "state")).isEqualTo(state);
    }

    @Test
    void failureShowsItsReasonAndBothReleases() {
        cli.on(POLL, deployment(4, "HALTED", """
        ROLLING_BACK 0 'failure': 'too many errors', 'analysis': {'result': 'FAILED', 'message': 'too many errors',
          'previous': {'requests': 900, 'errors': 9, 'medianLatency': '10ms', 'p95Latency': '20ms', 'restarts': 0},
          'current': {'requests': 40, 'errors': 30, 'restarts': 2}}"""));

        Result result = cli.run("rollout status shop --deployment shop-4 --server " + cli.url())
                .assertExit(ExitCode.FAILED);

        assertThat(result.err()).endsWith("""
        error: deployment/shop-4 (version v4) HALTED
        eu:
          ROLLING_BACK, 0% of the traffic on the new release
          failed: too many errors
          analysis FAILED
          RELEASE    REQUESTS   ERRORS   MEDIAN   P95    RESTARTS
          previous   900        1.0%     10ms     20ms   0
          new        40         75.0%    -        -      2
        """);
    }

    @Test
    void printsALineEveryMinuteWhileNothingChanges() {
        cli.on(POLL, deployment(4, "RUNNING", "BAKING 100"));

        Result result = cli.run("wait deployment shop-4 --timeout 61s").assertExit(ExitCode.TIMEOUT);

        assertThat(result.err().lines())
                .filteredOn(line -> line.contains("still waiting"))
                .containsExactly("   60.0s  still waiting");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        promote shop                     | promote           | {}
        promote shop --full --reason x   | promote?full=true | {'reason':'x'}
        pause shop --reason x            | pause             | {'reason':'x'}
        resume shop                      | resume            | {}
        abort shop --deployment shop-4   | abort             | {}
        """)
    void sendsTheActionOrItsDryRun(String arguments, String action, String body) {
        String running = deployment(4, "RUNNING");
        String target = START + "/shop-4/" + action;
        String dryRun = target + (action.contains("?") ? "&" : "?") + "dryRun=true";
        history(running);
        cli.on(POLL, running).on(target, 202, running).on(dryRun, running);

        cli.run("rollout " + arguments).assertExit(ExitCode.OK);
        assertThat(cli.run("rollout " + arguments + " --dry-run")
                        .assertExit(ExitCode.OK)
                        .out())
                .contains("shop-4 (dry run)");

        assertThat(writes()).containsExactly(target + " " + body, dryRun + " " + body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abort shop --wait", "undo shop"})
    void abortSucceedsWhenTrafficHasReturned(String arguments) {
        history(deployment(4, "HALTED", "ROLLING_BACK 0 'failure': 'x'", "BAKING 100"), deployment(3, "SUCCEEDED"));
        String returning = deployment(4, "ROLLING_BACK", "ROLLING_BACK 0", "ROLLING_BACK 50");
        String noneReady = deployment(4, "ROLLING_BACK", "ROLLING_BACK 0", "ROLLING_BACK 0")
                .replace("'ready': 1", "'ready': 0");
        cli.on(START + "/shop-4/abort", 202, returning)
                .on(POLL, returning)
                .on(POLL, noneReady)
                .on(POLL, deployment(4, "ROLLING_BACK", "ROLLING_BACK 0", "ROLLING_BACK 0"));

        cli.run("rollout " + arguments).assertExit(ExitCode.OK);

        assertThat(writes()).containsExactly(START + "/shop-4/abort {}");
        assertThat(cli.targets()).endsWith(POLL, POLL, POLL);
    }

    @Test
    void abortFailsIfThePreviousReleaseDoesNotTakeTheTraffic() {
        history(deployment(4, "RUNNING", "BAKING 100"));
        cli.on(START + "/shop-4/abort", 202, "{}").on(POLL, deployment(4, "FAILED", "ROLLED_BACK 100"));

        cli.run("rollout abort shop --wait").assertExit(ExitCode.FAILED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SUCCEEDED | DONE 100      | undo shop             | shop-2
        FAILED    | ROLLED_BACK 0 | undo shop             | shop-2
        RUNNING   | DEPLOYING 10  | undo shop --to shop-1 | shop-1
        """)
    void undoRevertsToTheLastSuccess(String state, String us, String arguments, String target) {
        history(
                deployment(4, state, "DONE 100", us),
                deployment(3, "FAILED"),
                deployment(2, "SUCCEEDED"),
                deployment(1, "SUCCEEDED"));
        cli.on(START, 202, deployment(5, "RUNNING")).on("GET /deployments/shop-5", deployment(5, "SUCCEEDED"));

        assertThat(cli.run("rollout " + arguments).assertExit(ExitCode.OK).out())
                .contains("shop-5");

        assertThat(writes()).containsExactly(START + " {'application':'shop','revertTo':'" + target + "'}");
    }

    @ParameterizedTest
    @CsvSource({"FAILED, ROLLED_BACK 0", "HALTED, ROLLING_BACK 0"})
    void undoGoesNoFurtherAfterARollback(String state, String eu) {
        history(
                deployment(4, state, eu, "WAITING 0 'catchingUp': true"),
                deployment(3, "SUCCEEDED"),
                deployment(2, "SUCCEEDED"));

        assertThat(cli.run("rollout undo shop").assertExit(ExitCode.OK).out()).contains("already rolled back");

        assertThat(writes()).isEmpty();
    }

    @Test
    void repeatedUndoOfOneDeploymentDoesNotRestoreIt() {
        String undone = deployment(4, "SUCCEEDED", "DONE 100");
        history(deployment(5, "SUCCEEDED", "DONE 100"), undone);

        cli.on(POLL, undone).run("rollout undo shop --deployment shop-4").assertExit(ExitCode.REJECTED);

        assertThat(writes()).isEmpty();
    }

    @Test
    void firstDeploymentCannotBeUndone() {
        history(deployment(1, "FAILED", "ROLLED_BACK 100"));

        cli.run("rollout undo shop").assertExit(ExitCode.REJECTED);
    }

    @Test
    void listsTheHistory() {
        cli.on("GET /deployments?application=shop&limit=50", "{'items': [" + deployment(4, "SUPERSEDED") + "]}");

        assertThat(cli.run("rollout history shop").assertExit(ExitCode.OK).out())
                .isEqualTo("""
        ID       VERSION   STATE        STRATEGY   STARTED-AT   STARTED-BY   OUTCOME
        shop-4   v4        SUPERSEDED   CANARY     -            -            -
        """);
    }
}
