package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.Writer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DisplayTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    private static final String STATUS = """
            {'storeReachable': false,
             'regions': [{'id': 'eu', 'zones': ['a', 'b'], 'off': false, 'share': 50, 'nodes': 4, 'takingTraffic': 2}],
             'clusters': [
              {'id': 'db', 'nodes': 3, 'healthy': 2,
               'primary': {'primary': 'db-1', 'phase': 'STEADY', 'epoch': 4, 'guaranteed': {'required': 1}},
               'warnings': [{'summary': 'automatic failover was paused by ann: Upgrade',
                             'remedy': 'Run `holdfast resume db` when the reason no longer applies.'},
                            {'summary': 'durability is at risk: fsync is off', 'remedy': ''}],
               'members': [
                {'id': 'db-1', 'role': 'PRIMARY', 'health': 'HEALTHY', 'adminState': 'ENABLED', 'phase': 'SERVING',
                 'takesTraffic': true, 'region': 'eu', 'zone': 'a', 'address': 'h1:5432'},
                {'id': 'db-2', 'role': 'STANDBY', 'health': 'HEALTHY', 'degraded': true, 'adminState': 'ENABLED',
                 'phase': 'SERVING', 'takesTraffic': true, 'region': 'eu', 'zone': 'b', 'address': 'h2:5432'},
                {'id': 'db-3', 'role': 'STANDBY', 'health': 'UNHEALTHY', 'adminState': 'DRAINING', 'phase': 'SERVING',
                 'takesTraffic': false, 'region': 'eu', 'zone': 'b', 'address': 'h3:5432'}]},
              {'id': 'web', 'nodes': 0, 'healthy': 0, 'members': [],
               'warnings': [{'summary': 'no node is serving, so its requests fail'}]}]}""";

    private static String event(int revision) {
        return "{'revision':" + revision + ",'at':'2026-03-01T12:00:00.123456Z','type':'T','message':'m" + revision
                + "'}";
    }

    @Test
    void statusShowsRolesLagAndWarnings() {
        cli.on("GET /alerts?limit=10", """
                {'items': [{'id': 7, 'severity': 'WARNING', 'rule': 'NODE_DOWN', 'summary': 'db-3 is down.'}], 'next': '7'}""");
        cli.on("GET /status", STATUS).on("GET /clusters/db/replication", """
                {'standbys': [{'node': 'db-2', 'lagBytes': 52428800, 'streaming': false}, {'node': 'db-3', 'streaming': false}],
                 'agents': [{'node': 'db-2', 'reachable': true},
                            {'node': 'db-3', 'finding': 'db-3 has an unreachable agent', 'remedy': 'Resume it.'}]}""");
        cli.on("GET /availability?limit=1000", """
                {'items': [{'cluster': 'db', 'availability': 99.89999, 'target': 99.9, 'windowDays': 30,
                            'from': '2026-01-31T00:00:00Z', 'to': '2026-03-01T12:00:00Z',
                            'errorBudgetRemaining': -0.01, 'unobserved': '61500ms'}]}""");

        assertThat(cli.run("status").assertExit(ExitCode.OK).out()).isEqualTo("""
                Warning: the store is unreachable, so nothing fails over. This is the gateway's last known state.

                REGION   ROUTING   IN-ROTATION   ZONES
                eu       50%       2/4           a, b

                Cluster db: 2 of 3 nodes healthy, primary db-1, STEADY, epoch 4
                Availability: 99.899% in 30 days, objective 99.9%, error budget exhausted, unobserved 1m1s
                NODE   ROLE      HEALTH      STATE      TRAFFIC   REGION   ZONE   ADDRESS   LAG                     AGENT
                db-1   PRIMARY   HEALTHY     ENABLED    yes       eu       a      h1:5432   -                       unknown
                db-2   STANDBY   DEGRADED    ENABLED    yes       eu       b      h2:5432   50 MiB, not streaming   reachable
                db-3   STANDBY   UNHEALTHY   DRAINING   no        eu       b      h3:5432   unknown                 UNREACHABLE
                Warning: db-3 has an unreachable agent
                  Resume it.
                Warning: automatic failover was paused by ann: Upgrade
                  Run `holdfast resume db` when the reason no longer applies.
                Warning: durability is at risk: fsync is off

                Cluster web: 0 of 0 nodes healthy
                Warning: no node is serving, so its requests fail

                ALERT   SEVERITY   RULE        STARTED-AT   SUMMARY
                7       WARNING    NODE_DOWN   -            db-3 is down.
                More alerts are firing; see `holdfast get alerts`.
                """);
    }

    @Test
    void statusDoesNotShowAnUnhealthyNodeAsServing() {
        cli.on("GET /alerts?limit=10", "{'items': []}").on("GET /status", """
                {'clusters': [{'id': 'web', 'members': [
                  {'id': 'web-1', 'health': 'UNHEALTHY', 'adminState': 'ENABLED', 'phase': 'SERVING'},
                  {'id': 'web-2', 'health': 'HEALTHY', 'adminState': 'ENABLED', 'phase': 'SYNCHRONIZING'}]}]}""");

        assertThat(cli.run("status").assertExit(ExitCode.OK).out())
                .contains("the gateway is older than this command")
                .containsPattern("web-1 .* ENABLED")
                .containsPattern("web-2 .* SYNCHRONIZING");
    }

    @Test
    void statusWorksWithoutTheControlServices() {
        cli.on("GET /status", STATUS).on("GET /clusters/db/replication", 503, "{'title': 'Down'}");

        Result result = cli.run("status db").assertExit(ExitCode.OK);

        assertThat(result.out()).contains("h2:5432   unknown   unknown\n").doesNotContain("Cluster web", "No alerts");
        assertThat(result.out()).contains("alerts are unknown and the health of nodes may be outdated");
        assertThat(result.err()).contains("warning: cannot show replication: Down", "warning: cannot show alerts");
        cli.run("status other").assertExit(ExitCode.NOT_FOUND);
    }

    @Test
    void statusWarnsWhileNoObserverRuns() {
        cli.on("GET /status", "{'observersSilentSince': '2026-01-01T10:00:00Z', 'regions': [], 'clusters': []}")
                .on("GET /alerts?limit=10", 503, "{'title': 'Down'}");

        assertThat(cli.run("status").out()).contains("no observer has run since 2026-01-01T10:00:00Z");
    }

    @Test
    void getReadsAllPagesInEachFormat() {
        cli.on(
                        "GET /regions?limit=1000",
                        "{'items': [{'id': 'eu', 'spec': {'zones': ['a', 'b']}, 'status': {'nodes': 12}}], 'next': 'e u'}")
                .on("GET /regions?limit=1000&after=e%20u", "{'items': [{'id': 'us', 'spec': {'displayName': 'USA'}}]}");

        assertThat(cli.run("get regions").out()).isEqualTo("""
                ID   NAME   ZONES   NODES
                eu   -      a, b    12
                us   USA    -       -
                """);
        assertThat(Json.parse(cli.run("get region -o json").out())
                        .at("/items/1/id")
                        .asString())
                .isEqualTo("us");
        assertThat(cli.run("get Region -o yaml").out()).startsWith("items:\n  - kind: Region\n    id: eu\n");
    }

    @Test
    void getShowsTheConditionOfAColumnByItsType() {
        cli.on("GET /dr-plans/p", """
                {'id': 'p', 'status': {'conditions': [{'type': 'OTHER', 'reason': 'X'}, {'type': 'READY', 'reason': 'AT_RISK'}]}}""");

        assertThat(cli.run("get dr-plan p").out()).containsPattern("\np +AT_RISK ");
    }

    @Test
    void getReportsATruncatedList() {
        cli.on(
                "GET /failovers?cluster=db&limit=2",
                "{'items': [{'id': 'new', 'outage': 'PT1M1.788807S'}, {'id': 'old'}], 'next': '5'}");

        Result result = cli.run("get failovers --cluster db --limit 1").assertExit(ExitCode.OK);

        assertThat(result.out()).contains("new", " 1m1s ").doesNotContain("old");
        assertThat(result.err()).contains("Showing the first 1 failovers");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get regions --cluster db",
                "get backups",
                "get widgets",
                "get nodes --limit 0",
                "delete failover x",
                "delete alert-rule NODE_DOWN",
                "silence --for 1h --reason x",
                "silence 7 --rule NODE_DOWN --for 1h --reason x",
                "wait cluster db",
                "events --since 5",
                "stats"
            })
    void rejectsInvalidArgumentsWithoutARequest(String commandLine) {
        assertThat(cli.run(commandLine).assertExit(ExitCode.USAGE).err()).startsWith("error: ");
        assertThat(cli.requests).isEmpty();
    }

    @Test
    void describeShowsWhatIsAvailableWithoutControlCharacters() {
        cli.on("GET /nodes/n", "{'id': 'n', 'labels': {}, 'detail': '', 'adminState': 'ENABLED'}")
                .on("GET /nodes/n/health", """
                        {'reason': 'got \\u001b[2J', 'observers': [{'observer': 'o', 'lastProbe': {'outcome': 'REFUSED'}}],
                         'checks': [{'name': 'a', 'startedAt': '2026-03-01T12:00:00.5Z'}, {'name': 'b'}]}""")
                .on("GET /journal?node=n&limit=10", 503, "{'title': 'Down'}");

        Result result = cli.run("describe node n").assertExit(ExitCode.OK);

        assertThat(result.out()).isEqualTo("""
                id:         n
                adminState: ENABLED
                healthDetails:
                  reason: got ?[2J
                  observers:
                    - observer: o
                      lastProbe:
                        outcome: REFUSED
                  checks:
                    NAME   STARTED-AT
                    a      2026-03-01T12:00:00Z
                    b      -
                """);
        assertThat(result.err()).contains("cannot show events: Down");
    }

    @Test
    void describeShowsFailureDomainsAsTable() {
        cli.on("GET /clusters/db", "{'id': 'db', 'spec': {'type': 'POSTGRESQL'}, 'status': {'primary': {}}}")
                .on(
                        "GET /clusters/db/readiness",
                        "{'failureDomains': [{'region': 'eu', 'nodes': ['a'], 'writes': 'BLOCKED'}]}")
                .on("GET /journal?cluster=db&limit=10", "{'items': []}");

        assertThat(cli.run("describe cluster db").assertExit(ExitCode.OK).out())
                .containsOnlyOnce("failureDomains:")
                .containsPattern("eu[ -]+BLOCKED");
    }

    @Test
    void describeShowsWhyClusterHasNoPrimary() {
        cli.on("GET /clusters/db", "{'id': 'db', 'spec': {'type': 'POSTGRESQL'}}")
                .on("GET /clusters/db/explain", "{'next': ['waiting for the agent of db-3']}")
                .on("GET /journal?cluster=db&limit=10", "{'items': []}");

        assertThat(cli.run("describe cluster db").assertExit(ExitCode.OK).out())
                .contains("bootstrap:\n  - waiting for the agent of db-3");
    }

    @ParameterizedTest
    @CsvSource({"250ms, 250ms", "7150ms, 7.15s", "71526ms, 1m11s", "7200001ms, 2h", "273600001ms, 3d4h", "90s, 90s"})
    void tablesShowReadableDurations(String outage, String shown) {
        cli.on("GET /failovers/f", "{'id': 'f', 'outage': '" + outage + "'}");

        assertThat(cli.run("get failover f").out()).contains(" " + shown + " ");
        assertThat(cli.run("get failover f -o json").out()).contains('"' + outage + '"');
    }

    @Test
    void statusStatesHowLongNewClusterWasMeasured() {
        cli.on("GET /status", STATUS).on("GET /availability?limit=1000", """
                {'items': [{'cluster': 'web', 'availability': 100, 'windowDays': 30, 'unobserved': '0s',
                            'from': '2026-03-01T11:50:00Z', 'to': '2026-03-01T12:00:00Z'}]}""");

        assertThat(cli.run("status").out()).contains("Availability: 100.000% in the first 10m, unobserved 0s");
    }

    @Test
    void eventsAreShownOldestFirst() {
        cli.on(
                "GET /journal?node=n&type=A&type=B&from=2026-03-01T11%3A00%3A00Z&limit=1000",
                "{'items': [" + event(2) + "," + event(1) + "]}");

        assertThat(cli.run("events --node n --type a,b --since 1h")
                        .assertExit(ExitCode.OK)
                        .out())
                .matches("2026-03-01T12:00:00.123Z +T +- +m1\n.*m2\n");
    }

    @Test
    void followResumesAfterTheLastCompleteEvent() {
        String stream = "GET /journal/stream?cluster=db&after=";
        cli.on("GET /journal?limit=1", "{'items': [" + event(5) + "]}")
                .on("GET /journal?cluster=db&limit=20", "{'items': [" + event(3) + "]}")
                .on(
                        stream + 5,
                        "retry:1000\n\nid:6\nevent:journal\ndata:" + event(6)
                                + "\n\nid:8\n:alive\n\nid:9\nevent:journal\ndata:{")
                .on(stream + 8, 503, "{'title': 'Down'}")
                .on(stream + 8, "id:9\nevent:journal\ndata:" + event(9) + "\n\nid:20\nevent:gap\ndata:{}\n\n")
                .on(stream + 20, 401, "{'title': 'Revoked'}");

        Result result = cli.run("events --follow --cluster db -o json").assertExit(ExitCode.DENIED);

        assertThat(result.out().replace('"', '\'').lines()).containsExactly(event(3), event(6), event(9));
        assertThat(result.err()).contains("reconnecting: Down", "Reconnected", "after revision 9; resuming after 20");
    }

    @Test
    void followEndsWhenItsOutputIsClosed() {
        cli.on("GET /journal?limit=1", "{'items': []}")
                .on("GET /journal?limit=20", "{'items': []}")
                .on("GET /journal/stream?after=0", "id:1\nevent:journal\ndata:" + event(1) + "\n\n");
        Writer closed = new FilterWriter(Writer.nullWriter()) {
            @Override
            public void write(String text, int offset, int length) throws IOException {
                throw new IOException("Broken pipe");
            }
        };

        cli.run(closed, "events", "--follow").assertExit(ExitCode.OK);

        assertThat(cli.targets()).endsWith("GET /journal/stream?after=0");
    }

    @Test
    void completionCoversCommandsOptionsAndKinds() {
        assertThat(cli.run("completion").assertExit(ExitCode.OK).out())
                .contains("complete -F _complete_holdfast", "switchover", "--allow-data-loss", "dr-plans", "yaml");
    }

    @Test
    void cacheTrainingRunsAllOfItsCommands() {
        assertThatNoException().isThrownBy(() -> CacheTraining.main(new String[0]));
    }
}
