package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.exit.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class VersionCommandTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    @Test
    void pointsOutMixedAndUnconfirmedVersions() {
        cli.on("GET /processes", """
                {'versions': ['0.1.0', '0.2.0'], 'processes': [
                  {'component': 'gateway-service', 'id': 'gw', 'state': 'RUNNING', 'version': '0.2.0'},
                  {'component': 'node-agent', 'id': 'db-1', 'state': 'RUNNING', 'version': '0.1.0'},
                  {'component': 'node-agent', 'id': 'db-2', 'state': 'UNREACHABLE', 'version': '0.1.0'},
                  {'component': 'node-agent', 'id': 'db-3', 'state': 'UNKNOWN'}]}""");

        assertThat(cli.run("version").assertExit(ExitCode.OK).out())
                .contains("Server: 0.1.0, 0.2.0 (mixed versions); not confirmed for 2 of 4 processes")
                .containsPattern("node-agent +db-3 +- +UNKNOWN");
        assertThat(cli.run("version -o json").out()).startsWith("{").contains("\"client\"", "\"processes\"");
    }

    @Test
    void showsItsOwnVersionWithoutTheApi() {
        cli.on("GET /processes", 503, "{}");

        assertThat(cli.run("version --client").assertExit(ExitCode.OK).out())
                .startsWith("Client: ")
                .hasLineCount(1);
        assertThat(cli.requests).isEmpty();
        assertThat(cli.run("version").assertExit(ExitCode.UNAVAILABLE).out()).startsWith("Client: ");
    }
}
