package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.exit.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LogsCommandTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    @Test
    void printsTheServerLogAndItsWarning() {
        cli.on("GET /nodes/db-1", "{'spec': {'cluster': 'db', 'agent': '10.0.0.1:8008'}}")
                .on("GET /nodes/db-1/log?lines=2", "{'lines': ['one', 'two'], 'warning': 'Not the latest.'}");

        TestRun.Result result = cli.run("logs db-1 --lines 2").assertExit(ExitCode.OK);

        assertThat(result.out().lines()).containsExactly("one", "two");
        assertThat(result.err()).contains("warning: Not the latest.");
    }

    @Test
    void printsTheOutputOfAnInstanceWithoutControlCharacters() {
        cli.on("GET /nodes/shop-1-a", "{'spec': {'cluster': 'shop'}}")
                .on("GET /applications/shop/instances/shop-1-a/output?lines=100", "['\\u001b[2Jstarted']");

        assertThat(cli.run("logs shop-1-a").assertExit(ExitCode.OK).out().lines())
                .containsExactly("?[2Jstarted");
    }

    @Test
    void explainsThatOtherNodesHaveNoLog() {
        cli.on("GET /nodes/node-1", "{'spec': {'cluster': 'sample'}}");

        assertThat(cli.run("logs node-1").assertExit(ExitCode.NOT_FOUND).err())
                .contains("no log of node-1", "kubectl logs");
    }
}
