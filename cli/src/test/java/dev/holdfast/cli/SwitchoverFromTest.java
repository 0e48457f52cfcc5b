package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.exit.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SwitchoverFromTest {

    @RegisterExtension
    final TestRun cli = new TestRun();

    @Test
    void changesNothingIfAnotherNodeIsThePrimary() {
        cli.on("GET /store", "{'primary': 'store-2', 'epoch': 4}");

        assertThat(cli.run("switchover --store --from store-1")
                        .assertExit(ExitCode.OK)
                        .err())
                .contains("store-2; nothing to do");
        assertThat(cli.targets()).containsExactly("GET /store");
    }

    @Test
    void sendsTheEpochInWhichTheNodeWasThePrimary() {
        cli.on("GET /clusters/db/primary", "{'primary': 'db-1', 'epoch': 4}")
                .on("POST /clusters/db/switchover?dryRun=true", "{}");

        cli.run("switchover db --from db-1 --dry-run").assertExit(ExitCode.OK);

        assertThat(cli.requests.getLast().body()).isEqualTo("{'epoch':4}");
    }

    @Test
    void rejectsAStoreThatIsNotManaged() {
        cli.on("GET /store", "{'managed': false}");

        cli.run("switchover --store --from store-1").assertExit(ExitCode.REJECTED);
    }
}
