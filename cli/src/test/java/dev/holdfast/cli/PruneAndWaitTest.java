package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PruneAndWaitTest {

    private static final String PRUNE = "apply -f - --owner me --prune";
    private static final String OWNED = "GET /ownerships?owner=me";
    private static final String NEWS = "{kind: Cluster, id: news, spec: {routes: [{host: a.example}]}}";
    private static final String BLOG = "{'id': 'blog', 'spec': {'routes': [{'host': 'a.example', 'pathPrefix': '/'}]}}";
    private static final String DATABASE = "{kind: Cluster, id: db, spec: {}}";

    @RegisterExtension
    final TestRun cli = new TestRun();

    @RegisterExtension
    final TestRun failover = new TestRun();

    private List<String> writes() {
        return cli.targets().stream()
                .filter(target -> !target.startsWith("GET") && !target.contains("dryRun"))
                .toList();
    }

    private static String database(int version, String status, String reason) {
        return """
                {'id': 'db', 'version': %d, 'spec': {'parameters': {}}, 'status': {'observedVersion': %d, 'conditions': [
                  {'type': 'HEALTHY', 'status': 'FALSE'},
                  {'type': 'ANYTHING_APPLIED', 'status': '%s', 'reason': '%s', 'message': 'work_mem'}]}}""".formatted(version, version, status, reason);
    }

    @Test
    void prunesARenamedClusterBeforeItsSuccessorAndRegionsLast() {
        cli.input = NEWS + "\n---\n{kind: Region, id: new, spec: {}}";
        cli.on(
                        OWNED,
                        "{'items': [{'kind': 'cluster', 'id': 'blog'}, {'kind': 'region', 'id': 'old'},"
                                + " {'kind': 'region', 'id': 'new'}]}")
                .on("GET /clusters/blog", BLOG)
                .on("GET /regions/old", "{}")
                .on("PUT /regions/new?owner=me", "{}")
                .on("PUT /clusters/news?owner=me&dryRun=true", 409, "{'title': 'Taken', 'code': 'route-taken'}")
                .on("DELETE /clusters/blog?confirm=blog", "{}")
                .on("PUT /clusters/news?owner=me", "{}")
                .on("DELETE /regions/old", "{}");

        assertThat(cli.run(PRUNE).assertExit(ExitCode.OK).out())
                .contains("cluster/blog pruned\n  removed routes: a.example/");
        assertThat(writes())
                .containsExactly(
                        "PUT /regions/new?owner=me",
                        "DELETE /clusters/blog?confirm=blog",
                        "PUT /clusters/news?owner=me",
                        "DELETE /regions/old");
    }

    @Test
    void removesAZoneAfterItsNodesHaveMoved() {
        cli.input = "{kind: Region, id: main, spec: {zones: [a, c]}}\n---\n" + DATABASE;
        cli.on("GET /regions/main", "{'spec': {'zones': ['a', 'b']}}")
                .on("PUT /regions/main", 409, "{'title': 'In use', 'code': 'zone-in-use'}")
                .on("PUT /regions/main", "{}")
                .on("PUT /clusters/db", "{}");

        cli.run("apply -f -").assertExit(ExitCode.OK);

        assertThat(cli.requests)
                .filteredOn(request -> request.target().startsWith("PUT"))
                .extracting(TestRun.Request::body)
                .containsExactly("{'zones':['a','c']}", "{'zones':['a','c','b']}", "{}", "{'zones':['a','c']}");
    }

    @Test
    void keepsAZoneIfTheRegionChangesWhileItsNodesMove() {
        cli.input = "{kind: Region, id: main, version: 1, spec: {zones: [a]}}\n---\n" + DATABASE;
        String original = "{'version': 1, 'spec': {'zones': ['a', 'b']}}";
        cli.on("GET /regions/main", original)
                .on("GET /regions/main", original)
                .on("GET /regions/main", original)
                .on("GET /regions/main", "{'version': 3, 'spec': {'zones': ['a', 'b', 'c']}}")
                .on("PUT /regions/main", 409, "{'title': 'In use', 'code': 'zone-in-use'}")
                .on("PUT /regions/main", "{'version': 2}")
                .on("PUT /regions/main?dryRun=true", "{'version': 4}")
                .on("PUT /clusters/db", "{}");

        assertThat(cli.run("apply -f -").assertExit(ExitCode.REJECTED).err())
                .contains("has changed since version 2 and is now at version 3");
    }

    @Test
    void doesNotConfirmTheDeletionIfTheSuccessorIsInvalid() {
        cli.input = NEWS + "\n---\n" + DATABASE;
        cli.on(OWNED, "{'items': [{'kind': 'cluster', 'id': 'blog'}]}")
                .on("GET /clusters/blog", BLOG)
                .on("PUT /clusters/news?owner=me&dryRun=true", 422, "{'title': 'Invalid'}")
                .on("PUT /clusters/news?owner=me", 422, "{'title': 'Invalid'}")
                .on("DELETE /clusters/blog", 409, "{'title': 'In use', 'code': 'confirmation-required'}")
                .on("PUT /clusters/db?owner=me", "{}");

        Result result = cli.run(PRUNE).assertExit(ExitCode.REJECTED);

        assertThat(result.err()).contains("cannot prune cluster/blog: In use", "confirmRemovals", "cluster/news");
        assertThat(result.out()).isEqualTo("cluster/db created\n");
    }

    @Test
    void allowsOnlyTheListedRemovalsAndSendsPlansToTheirService() {
        cli.input = NEWS + "\n---\n" + DATABASE;
        cli.on(OWNED, "{'items': [{'kind': 'dr-plan', 'id': 'lost'}]}")
                .on("PUT /clusters/news?owner=me", "{}")
                .on("PUT /clusters/db?force=true&reason=--allow-removals&owner=me&confirm=db", "{}");
        failover.on("GET /dr-plans/lost", "{}").on("DELETE /dr-plans/lost?confirm=lost", "{}");

        cli.run(PRUNE + " --allow-removals=db,lost --failover-server " + failover.url())
                .assertExit(ExitCode.OK);

        assertThat(failover.targets()).contains("DELETE /dr-plans/lost?confirm=lost");
    }

    @Test
    void dryRunIsInconclusiveForManifestsThatDependOnEarlierChanges() {
        cli.input = "{kind: Region, id: east, spec: {}}\n---\n" + NEWS
                + "\n---\n{kind: Cluster, id: db, spec: {nodes: [{region: east}]}}";
        cli.on("PUT /regions/east?dryRun=true", "{}")
                .on("PUT /clusters/news?dryRun=true", 409, "{'title': 'Taken', 'code': 'route-taken'}")
                .on("PUT /clusters/db?dryRun=true", 422, "{'title': 'Invalid', 'code': 'validation-failed'}");

        assertThat(cli.run("apply -f - --dry-run")
                        .assertExit(ExitCode.INCONCLUSIVE)
                        .err())
                .contains("does not see the changes");
    }

    @Test
    void dryRunRejectsAnInvalidManifestAfterAnInconclusiveOne() {
        cli.input = "{kind: Region, id: east, spec: {}}\n---\n" + NEWS + "\n---\n" + DATABASE;
        cli.on("PUT /regions/east?dryRun=true", "{}")
                .on("PUT /clusters/news?dryRun=true", 409, "{'title': 'Taken', 'code': 'route-taken'}")
                .on("PUT /clusters/db?dryRun=true", 422, "{'title': 'Invalid', 'code': 'validation-failed'}");

        cli.run("apply -f - --dry-run").assertExit(ExitCode.REJECTED);
    }

    @Test
    void prunesNothingWithoutAnOwnerOrItsList() {
        cli.input = "items: []";

        cli.run("apply -f - --prune").assertExit(ExitCode.USAGE);
        cli.run(PRUNE + " --allow-removals=").assertExit(ExitCode.NOT_FOUND);

        assertThat(writes()).isEmpty();
    }

    @Test
    void waitsForTheApiAndForStatusOfTheAppliedVersion() {
        cli.input = DATABASE;
        cli.on("GET /clusters/db", 503, "{'title': 'Starting'}")
                .on("GET /clusters/db", database(6, "TRUE", "APPLIED"))
                .on("PUT /clusters/db", database(7, "UNKNOWN", "NOT_STARTED"))
                .on("GET /clusters/db", database(6, "TRUE", "APPLIED"))
                .on("GET /clusters/db", database(7, "UNKNOWN", "NOT_STARTED"))
                .on("GET /clusters/db", database(7, "TRUE", "APPLIED"));

        assertThat(cli.run("apply -f - --wait").assertExit(ExitCode.OK).err())
                .containsSubsequence(
                        "retrying: Starting",
                        "older than version 7",
                        "ANYTHING_APPLIED is UNKNOWN",
                        "cluster/db is in effect");
    }

    @Test
    void failsWithTheMessageOfARejectedCondition() {
        cli.input = DATABASE;
        cli.on("PUT /clusters/db", database(7, "UNKNOWN", "")).on("GET /clusters/db", database(7, "FALSE", "REJECTED"));

        assertThat(cli.run("apply -f - --wait").assertExit(ExitCode.FAILED).err())
                .contains("error: cluster/db: ANYTHING_APPLIED is FALSE: work_mem");
    }

    @Test
    void timesOutWithTheUnmetCondition() {
        cli.input = DATABASE;
        cli.on("PUT /clusters/db", database(7, "UNKNOWN", "")).on("GET /clusters/db", database(7, "FALSE", "SLOW"));

        assertThat(cli.run("apply -f - --wait --timeout 3s")
                        .assertExit(ExitCode.TIMEOUT)
                        .err())
                .containsSubsequence("not in effect after 3s", "work_mem");
    }

    @Test
    void doesNotTakeTheEffectOfALaterChangeForItsOwn() {
        cli.input = DATABASE;
        cli.on("PUT /clusters/db", database(7, "UNKNOWN", ""))
                .on("GET /clusters/db", database(8, "TRUE", "APPLIED").replace("{}", "{'jit': 'on'}"));

        assertThat(cli.run("apply -f - --wait").assertExit(ExitCode.FAILED).err())
                .contains("replaced by version 8");
    }

    @Test
    void expandsOnlyVariablesWithThePrefix() {
        cli.input = "{kind: Cluster, id: db, spec: {a: ['${SECRET_1}'], b: '${HOLDFAST_TOKEN}'}}";
        cli.on("PUT /clusters/db", "{}");
        assertThat(cli.run("apply -f - --expand-env SECRET_")
                        .assertExit(ExitCode.USAGE)
                        .err())
                .contains("SECRET_1 is not set");

        cli.variables.put("SECRET_1", "a: b&c\\d#$e\n");
        cli.run("apply -f - --expand-env SECRET_").assertExit(ExitCode.OK);

        assertThat(cli.requests.getLast().body()).isEqualTo("{'a':['a: b&c\\\\d#$e'],'b':'${HOLDFAST_TOKEN}'}");
    }
}
