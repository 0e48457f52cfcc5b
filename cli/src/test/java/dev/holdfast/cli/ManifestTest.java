package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.resource.ResourceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ManifestTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    private static final String REGION = "{'id': 'eu', 'version': 7, 'spec': {'zones': ['a']}, 'status': {'nodes': 3}}";

    private static final String DATABASE = """
            {'id': 'db', 'version': 7, 'status': {'nodes': [{'id': 'db-1'}, {'id': 'db-2'}]}, 'spec': {
              'routes': [{'host': 'a.example', 'pathPrefix': '/', 'filters': ['SetRequestHeader=Key, SECRET']},
                         {'host': 'b.example', 'pathPrefix': '/'}],
              'type': 'POSTGRESQL', 'listeners': {'readWrite': 5432}, 'backup': {'repository': {'directory': '/backups'}},
              'nodes': [{'id': 'db-1', 'labels': {'rack': 'r1'}}, {'id': 'db-2'}]}}""";

    @Test
    void appliesADirectoryInDependencyOrder(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("a.yaml"),
                "kind: Cluster\nid: web\nspec: {}\n---\nkind: Region\nid: eu\nspec: {zones: [a]}\n---\n");
        Files.writeString(
                directory.resolve("b.json"), "{\"kind\": \"Region\", \"id\": \"us\", \"spec\": {\"zones\": [\"b\"]}}");
        Files.writeString(directory.resolve("README.md"), "Not a manifest");
        cli.on("GET /regions/eu", REGION)
                .on("PUT /regions/eu", REGION.replace("3", "4"))
                .on("GET /regions/us", "{'id': 'us', 'spec': {'zones': ['a']}, 'version': 1}")
                .on("PUT /regions/us", "{'id': 'us', 'spec': {'zones': ['b']}, 'version': 9}")
                .on("PUT /clusters/web", 201, "{'id': 'web', 'version': 10}");

        Result result = cli.run("apply -f " + directory).assertExit(ExitCode.OK);

        assertThat(result.out())
                .isEqualTo("region/eu unchanged\nregion/us configured\n  removed zones: a\ncluster/web created\n");
        assertThat(cli.requests.get(1).body()).isEqualTo("{'zones':['a']}");
    }

    @Test
    void continuesAfterARejectedManifest() {
        cli.input = "kind: Region\nid: eu\nspec: {}\n---\nkind: Cluster\nid: web\nspec: {}\n";
        cli.on("PUT /regions/eu", 422, "{'title': 'Invalid'}").on("PUT /clusters/web", 201, "{'id': 'web'}");

        Result result = cli.run("apply -f -").assertExit(ExitCode.REJECTED);

        assertThat(result.err()).startsWith("error: region/eu (stdin:1): Invalid");
        assertThat(result.out()).isEqualTo("cluster/web created\n");
    }

    @Test
    void explainsThatADryRunLacksEarlierResources() {
        cli.input = "kind: Region\nid: eu\nspec: {}\n---\nkind: Cluster\nid: web\nspec: {region: eu}\n";
        cli.on("PUT /regions/eu?dryRun=true", 201, REGION)
                .on("PUT /clusters/web?dryRun=true", 422, "{'title': 'No eu', 'code': 'validation-failed'}");

        Result result = cli.run("apply --dry-run -f -").assertExit(ExitCode.INCONCLUSIVE);

        assertThat(result.out()).isEqualTo("region/eu created (dry run)\n");
        assertThat(result.err()).contains("changes that would precede this one");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind: Failover;id: x                   | stdin:5: `kind` must be one of Region, Host
            - a list                               | stdin:5: `kind` must be one of
            kind: Region                           | stdin:5: `id` is required
            kind: Region;id: eu;spec: {}           | region/eu is declared twice, in stdin:1 and stdin:5
            kind: Region;id: us;zones: [a]         | stdin:5: unknown field `zones`; settings belong in `spec`
            kind: Region;id: us                    | stdin:5: `spec` must be an object
            kind: Region;id: us;spec: {};version: x | stdin:5: `version` must be the number
            items: [{kind: Region}]                | stdin:5 items[0]: `id` is required
            kind: Region;id: us;id: ap             | stdin:7: Duplicate
            kind: Region;id: &name us;zones: *name | stdin:7: YAML aliases are not supported
            kind: Region;authorization: SECRET: x  | stdin:6: mapping values are not allowed here
            """)
    void sendsNothingIfAnyManifestIsMalformed(String lines, String message) {
        cli.input = "kind: Region\nid: eu\nspec: {}\n---\n" + lines.replace(';', '\n');

        assertThat(cli.run("apply -f -").assertExit(ExitCode.USAGE).err())
                .contains(message)
                .doesNotContain("SECRET");
        assertThat(cli.requests).isEmpty();
    }

    @Test
    void preservesTheSpellingOfScalars() {
        cli.input = "kind: Region\nid: eu\nspec: {labels: {version: 1.10, mode: 0770, state: ON, count: 3}}";

        cli.on("PUT /regions/eu", REGION).run("apply -f -").assertExit(ExitCode.OK);

        assertThat(cli.requests.getLast().body())
                .isEqualTo("{'labels':{'version':1.10,'mode':'0770','state':'ON','count':3}}");
    }

    @Test
    void printedResourceAppliesTheSameValues() {
        String labels = Stream.of(
                        "1e3",
                        "0770",
                        "0x1F",
                        "1.10",
                        ".inf",
                        "~",
                        "null",
                        "true",
                        "no",
                        "",
                        " a",
                        "a ",
                        "***",
                        "a: b",
                        "a #b",
                        "30s",
                        "a\\nb\\n",
                        "@a",
                        "-",
                        "[a]",
                        "!a",
                        "|",
                        "%a")
                .map(value -> "'k" + value.hashCode() + "':'" + value + "'")
                .collect(Collectors.joining(",", "{", "}"));
        String region = "{'id': 'eu', 'spec': {'labels': " + labels + "}, 'version': 7}";
        cli.on("GET /regions/eu", region).on("PUT /regions/eu", region);

        cli.input = cli.run("get region eu -o yaml").assertExit(ExitCode.OK).out();
        cli.run("apply -f -").assertExit(ExitCode.OK);

        assertThat(cli.requests.getLast().body()).isEqualTo("{'labels':" + labels + "}");
    }

    @ParameterizedTest
    @EnumSource(names = {"REGION", "HOST", "CLUSTER", "NODE", "APPLICATION", "SAFETY_RULE", "DR_PLAN", "ALERT_RULE"})
    void applySendsTheSpecAndVersionThatGetPrints(ResourceKind kind) {
        String resource = "{'id': 'x', 'version': 7, 'spec': {'secret': '***'}, 'status': {'conditions': []}}";
        cli.on("GET /" + kind.plural() + "?limit=1000", "{'items': [" + resource + "]}")
                .on("GET /" + kind.plural() + "/x", resource)
                .on("PUT /" + kind.plural() + "/x", resource);

        for (String arguments : List.of(" -o yaml", " -o json", " x -o yaml", " x -o json")) {
            cli.input = cli.run("get " + kind.plural() + arguments)
                    .assertExit(ExitCode.OK)
                    .out();

            assertThat(cli.run("apply -f -").assertExit(ExitCode.OK).out())
                    .isEqualTo(kind.singular() + "/x unchanged\n");
            assertThat(cli.requests.getLast().body()).isEqualTo("{'secret':'***'}");
            assertThat(cli.requests.getLast().ifMatch()).isEqualTo("\"7\"");
        }
    }

    @Test
    void acceptsAnEmptyListButNotAnEmptyFile() {
        cli.run("apply -f -").assertExit(ExitCode.USAGE);
        cli.input = cli.on("GET /hosts?limit=1000", "{'items': []}")
                .run("get hosts -o yaml")
                .out();
        cli.run("apply -f -").assertExit(ExitCode.OK);
    }

    @Test
    void acceptsTheStatusOfALargeCluster() {
        cli.input = "kind: Region\nid: eu\nspec: {}\nstatus:\n" + ("  - " + "x".repeat(100) + "\n").repeat(40_000);

        cli.on("PUT /regions/eu", REGION).run("apply -f -").assertExit(ExitCode.OK);
    }

    @Test
    void staleManifestDoesNotOverwriteALaterChange() {
        cli.input = "kind: Region\nid: eu\nversion: 6\nspec: {zones: [b]}";
        cli.on("GET /regions/eu", REGION)
                .on("PUT /regions/eu?dryRun=true", "{'id': 'eu', 'version': 8, 'spec': {'zones': ['b']}}");

        assertThat(cli.run("apply -f -").assertExit(ExitCode.REJECTED).err())
                .contains("since version 6", "now at version 7", "remove `version`");
        assertThat(cli.run("diff -f -").assertExit(ExitCode.DIFFERENT).err()).contains("since version 6");
        assertThat(cli.targets()).doesNotContain("PUT /regions/eu");
    }

    @Test
    void staleManifestIsAcceptedIfItChangesNothing() {
        cli.input = "kind: Region\nid: eu\nversion: 6\nspec: {zones: [a]}";
        cli.on("GET /regions/eu", REGION).on("PUT /regions/eu?dryRun=true", REGION);

        assertThat(cli.run("apply -f -").assertExit(ExitCode.OK).out()).isEqualTo("region/eu unchanged\n");
    }

    @Test
    void versionDoesNotPreventCreation() {
        cli.input = "kind: Region\nid: eu\nversion: 6\nspec: {zones: [a]}";

        cli.on("PUT /regions/eu", 201, REGION).run("apply -f -").assertExit(ExitCode.OK);

        assertThat(cli.requests.getLast().ifMatch()).isNull();
    }

    @Test
    void diffComparesTheLiveDeclarationWithADryRun() {
        cli.input = "kind: Region\nid: eu\nspec: {zones: [a, b]}";
        cli.on("GET /regions/eu", REGION)
                .on("PUT /regions/eu?dryRun=true", "{'id': 'eu', 'spec': {'zones': ['a', 'b']}, 'version': 8}")
                .on("PUT /regions/eu?dryRun=true", REGION);

        assertThat(cli.run("diff -f -").assertExit(ExitCode.DIFFERENT).out()).isEqualTo("""
                --- live/region/eu
                +++ applied/region/eu
                @@ -1,2 +1,3 @@
                 zones:
                   - a
                +  - b
                """);
        assertThat(cli.run("diff -f -").assertExit(ExitCode.OK).out()).isEmpty();
    }

    @Test
    void diffReportsAChangedSecretWithoutShowingIt() {
        cli.input = "kind: Cluster\nid: web\nspec: {restart: {authorization: SECRET}}";
        String cluster = "{'id': 'web', 'spec': {'restart': {'authorization': '***'}}, 'version': 7}";
        cli.on("GET /clusters/web", cluster)
                .on("PUT /clusters/web?force=true&reason=preview&confirm=web&dryRun=true", cluster.replace('7', '8'));

        assertThat(cli.run("diff -f -").assertExit(ExitCode.DIFFERENT).out())
                .contains("Only hidden values")
                .doesNotContain("SECRET");
    }

    @Test
    void applyNamesWhatItRemoves() {
        cli.input = "kind: Cluster\nid: db\nspec: {}";
        cli.on("GET /clusters/db", DATABASE).on("PUT /clusters/db?dryRun=true", """
                {'id': 'db', 'version': 8, 'spec': {
                  'routes': [{'host': 'a.example', 'pathPrefix': '/', 'filters': []}],
                  'type': 'POSTGRESQL', 'listeners': {},
                  'nodes': [{'id': 'db-1', 'labels': {}}]}}""");

        assertThat(cli.run("apply --dry-run -f -").assertExit(ExitCode.OK).out())
                .isEqualTo("""
                cluster/db configured (dry run)
                  removed routes[a.example/].filters: SetRequestHeader
                  removed routes: b.example/
                  removed listeners.readWrite
                  removed backup
                  removed nodes[db-1].labels.rack
                  removed nodes: db-2
                """);
    }

    @Test
    void applyConfirmsOnlyTheNamedResources() {
        cli.input =
                "kind: Region\nid: db\nspec: {}\n---\nkind: Cluster\nid: db\nspec: {}\n---\nkind: Cluster\nid: web\nspec: {}";
        cli.on("PUT /regions/db", REGION)
                .on("PUT /clusters/db?force=true&reason=retired&confirm=db", DATABASE)
                .on("PUT /clusters/web?force=true&reason=retired", DATABASE);

        cli.run("apply -f - --force --reason retired --confirm db").assertExit(ExitCode.OK);
    }

    @Test
    void forcesTheDeletionOfANodeOnly() {
        cli.on("DELETE /nodes/web-1?force=true&reason=retired", "");

        cli.run("delete node web-1 --force --reason retired").assertExit(ExitCode.OK);
        cli.run("delete node web-1 --reason retired").assertExit(ExitCode.USAGE);
        cli.run("delete cluster web --force --reason retired").assertExit(ExitCode.USAGE);
    }

    @Test
    void deleteNamesWhatItRemoves() {
        cli.on("GET /clusters/db", DATABASE)
                .on("GET /applications/db", "{'id': 'db'}")
                .on("DELETE /clusters/db?confirm=db&dryRun=true", "");

        assertThat(cli.run("delete cluster db --confirm db --dry-run")
                        .assertExit(ExitCode.OK)
                        .out())
                .isEqualTo("""
                cluster/db deleted (dry run)
                  removed nodes: db-1, db-2
                  removed routes: a.example/, b.example/
                  removed listeners
                  removed backup
                  removed application: db
                """);
    }
}
