package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.TestRun.Request;
import dev.holdfast.cli.TestRun.Result;
import dev.holdfast.cli.exit.ExitCode;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    private static final String STATUS = "{'regions': [], 'clusters': []}";

    private void createQuickstart(Path directory, long pid) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("control-url"), cli.url() + "\n");
        Files.writeString(directory.resolve("lock"), Long.toString(pid));
        Files.writeString(directory.resolve("secrets.json"), "{\"admin\": \"quickstart-token\"}");
    }

    private static long livePid() {
        return ProcessHandle.current().pid();
    }

    @Test
    void findsTheRunningQuickstartAndIgnoresAKilledOne(@TempDir Path home) throws IOException {
        createQuickstart(home.resolve(".holdfast"), Integer.MAX_VALUE);
        createQuickstart(home.resolve(".holdfast-regions-2"), livePid());
        cli.home = Optional.of(home);
        cli.variables.clear();

        Result result = cli.on("GET /status", STATUS).run("status").assertExit(ExitCode.OK);

        assertThat(result.err()).startsWith("Using the quickstart in " + home.resolve(".holdfast-regions-2") + "\n");
        assertThat(cli.requests.getFirst().authorization()).isEqualTo("Bearer quickstart-token");
    }

    @Test
    void rejectsAFileWithoutCertificateAuthorities(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("ca.crt"), "");
        cli.variables.put("HOLDFAST_SERVER", "https://127.0.0.1:1");
        cli.variables.put("HOLDFAST_CA_CERT", file.toString());

        assertThat(cli.run("status").assertExit(ExitCode.USAGE).err()).contains("--ca-cert", file.toString());
    }

    @Test
    void requiresExactlyOneRunningQuickstart(@TempDir Path home) throws IOException {
        cli.home = Optional.of(home);
        cli.variables.clear();
        assertThat(cli.run("status").assertExit(ExitCode.USAGE).err()).contains("no quickstart is running");

        createQuickstart(home.resolve(".holdfast"), livePid());
        createQuickstart(home.resolve(".holdfast-regions-1"), livePid());
        assertThat(cli.run("status").assertExit(ExitCode.USAGE).err()).contains("several", ".holdfast-regions-1");
    }

    @Test
    void neverSendsTheTokenOfAQuickstartToAnotherServer(@TempDir Path home) throws IOException {
        createQuickstart(home.resolve(".holdfast"), livePid());
        cli.home = Optional.of(home);
        cli.variables.remove("HOLDFAST_TOKEN");

        assertThat(cli.run("status").assertExit(ExitCode.USAGE).err()).contains("a token is required");
        assertThat(cli.requests).isEmpty();
    }

    @Test
    void namedQuickstartOverridesTheEnvironmentEvenIfItIsStopped(@TempDir Path directory) throws IOException {
        cli.on("GET /status", STATUS);
        cli.run("--quickstart " + directory + " status").assertExit(ExitCode.UNAVAILABLE);
        assertThat(cli.requests).isEmpty();

        createQuickstart(directory, livePid());
        cli.variables.put("HOLDFAST_SERVER", "http://127.0.0.1:1");
        cli.run("--quickstart " + directory + " status").assertExit(ExitCode.OK);
        assertThat(cli.requests.getFirst().authorization()).isEqualTo("Bearer quickstart-token");
    }

    @Test
    void optionsOverrideTheEnvironment(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "from-file\n");
        cli.variables.put("HOLDFAST_SERVER", "http://127.0.0.1:1");

        cli.on("GET /status", STATUS)
                .run("--server " + cli.url() + "/ status --token-file " + file)
                .assertExit(ExitCode.OK);

        assertThat(cli.requests.getFirst().authorization()).isEqualTo("Bearer from-file");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get --token SECRET",
                "status --token=SECRET",
                "status --token-file SECRET",
                "status --server http://127.0.0.1:9000/#token=SECRET",
                "status --server http://admin:SECRET@127.0.0.1:9000"
            })
    void doesNotRepeatAMisplacedToken(String commandLine) {
        Result result = cli.run(commandLine).assertExit(ExitCode.USAGE);

        assertThat(result.out() + result.err()).contains("error: ").doesNotContain("SECRET");
    }

    @Test
    void doesNotRepeatAMalformedToken() {
        cli.variables.put("HOLDFAST_TOKEN", "SECRET\nSECRET");

        assertThat(cli.run("status").assertExit(ExitCode.USAGE).err()).doesNotContain("SECRET");
    }

    @Test
    void masksATokenThatTheServerEchoes() {
        cli.on("GET /status", 401, "{'title': 'Unknown token " + TestRun.TOKEN + "'}");

        assertThat(cli.run("status").assertExit(ExitCode.DENIED).err()).startsWith("error: Unknown token ***\n");
    }

    @Test
    void doesNotFollowRedirects() {
        cli.on("GET /status", 302, "").run("status").assertExit(ExitCode.UNAVAILABLE);

        assertThat(cli.targets()).containsExactly("GET /status");
    }

    @ParameterizedTest
    @CsvSource({
        "400,REJECTED",
        "401,DENIED",
        "403,DENIED",
        "404,NOT_FOUND",
        "409,REJECTED",
        "429,UNAVAILABLE",
        "503,UNAVAILABLE"
    })
    void mapsHttpStatusesToExitCodes(int status, ExitCode exitCode) {
        cli.on("POST /clusters/db/switchover", status, "{'title': 'Title', 'detail': 'The cause.'}");

        Result result = cli.run("switchover db").assertExit(exitCode);

        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("error: The cause.");
        assertThat(result.err().contains("may have been applied")).isEqualTo(status >= 500);
    }

    @Test
    void rendersEachInvalidFieldOfAProblem() {
        cli.on("POST /clusters/db/switchover", 422, """
                {'title': 'The document failed validation', 'detail': 'target: must be a node', 'traceId': 'abc',
                 'code': 'validation-failed', 'errors': [{'field': 'target', 'message': 'must be a node'},
                                                         {'field': 'epoch', 'message': 'must be positive'}]}""");

        assertThat(cli.run("switchover db").err()).isEqualTo("""
                error: The document failed validation
                  --to: must be a node
                  --epoch: must be positive
                  (HTTP 422, validation-failed, trace abc)
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            drain n                      | /nodes/n/drain      | timeout        | x                 | --drain-timeout: x
            drain n                      | /nodes/n/drain      | reason         | use force=true    | --reason: use --force
            restore db                   | /restores           | target.lsn     | x                 | --lsn: x
            restore db                   | /restores           | cluster        | x                 | CLUSTER: x
            restore db                   | /restores           | other          | use force=true    | other: use force=true
            token create t --scope read  | /tokens             | allow.ports[1] | set clusterLabels | --allow-port: set --cluster-label
            """)
    void namesTheArgumentThatSetAnInvalidField(String command, String path, String field, String message, String line) {
        cli.on(
                "POST " + path,
                422,
                "{'title': 'Invalid', 'errors': [{'field': '%s', 'message': '%s'}]}".formatted(field, message));

        assertThat(cli.run(command).err()).contains("\n  " + line + "\n");
    }

    @Test
    void listsOnlyTheScopesOfStoredTokens() {
        assertThat(cli.run("token create t --scope reed")
                        .assertExit(ExitCode.USAGE)
                        .err())
                .contains("--scope", "[READ, OPERATE, ADMIN, HEARTBEAT]");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 502})
    void explainsAResponseFromAnotherKindOfServer(int status) {
        cli.on("GET /status", status, "<html>");

        assertThat(cli.run("status").assertExit(ExitCode.UNAVAILABLE).err()).contains("control port of a gateway");
    }

    @Test
    void repeatsAnUnansweredWriteOnlyWithTheSameIdempotencyKey() {
        Result result = cli.on("POST /clusters/db/switchover", 0, "").run("switchover db");

        assertThat(result.assertExit(ExitCode.UNAVAILABLE).err()).contains("may have been applied");
        assertThat(cli.requests.stream().map(Request::idempotencyKey).distinct())
                .singleElement()
                .isNotNull();
    }

    @Test
    void refusedConnectionIsKnownToChangeNothing() {
        cli.stopServer();

        assertThat(cli.run("switchover db").assertExit(ExitCode.UNAVAILABLE).err())
                .contains("no response from " + cli.url())
                .doesNotContain("may have been applied");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "db/fault"})
    void rejectsAnIdThatWouldAddressAnotherResource(String id) {
        cli.run(new StringWriter(), "delete", "cluster", id).assertExit(ExitCode.USAGE);

        assertThat(cli.requests).isEmpty();
    }
}
