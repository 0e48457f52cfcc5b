package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.node.SampleNode;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.testing.GuidePage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of the tutorial and of the quickstart page, with the ports and the directory of a test quickstart. */
@Tag("system")
@ExtendWith({DefaultQuickstart.class, DefaultQuickstart.DiscardAfterAll.class})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GettingStartedIT {

    private final RunningQuickstart quickstart;
    private final Ports ports;

    GettingStartedIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.ports = quickstart.ports();
    }

    @Test
    @Order(1)
    void tutorialEndsWithPassedDrills() throws Exception {
        GuidePage tutorial = GuidePage.read("getting-started/tutorial");
        String password = JsonMapper.shared()
                .readTree(quickstart.data().resolve("secrets.json"))
                .path("database-app")
                .asString();
        SampleNode first = new SampleNode("shop-1", "a", 8001 + ports.offset());
        SampleNode second = new SampleNode("shop-2", "b", 8002 + ports.offset());
        try {
            quickstart.control().awaitOperation("BACKUP", backup -> backup.hasNonNull("endedAt"), Installation.TIMEOUT);
            first.start();
            second.start();
            Shell shell = new Shell(Map.of("TABLE", "orders"));
            shell.require("command -v pg_virtualenv", "Install Debian's postgresql");

            String output = shell.runBash("pg_virtualenv bash -eo pipefail -c "
                    + Shell.quote("""
                    psql -c 'CREATE TABLE orders AS SELECT generate_series(1, 4711) AS id'
                    SOURCE=postgresql://$PGUSER:$PGPASSWORD@$PGHOST:$PGPORT/postgres
                    export PGPASSWORD=%s
                    """.formatted(password)
                            + localize(tutorial.script(
                                    "Copy your database",
                                    "Put your application behind the gateway",
                                    "Write the plans",
                                    "Run the drills"))));

            System.out.println(output);
            assertThat(output.lines().filter(line -> line.strip().equals("4711")))
                    .hasSize(2);
            assertThat(output).contains("shop-1", "shop-2");
            assertThat(quickstart.control().get("/api/v1/drills").findValuesAsString("verdict"))
                    .containsExactly("MET", "MET", "MET", "MET");
        } finally {
            first.stop();
            second.stop();
        }
    }

    @Test
    @Order(2)
    void quickstartPageShowsTheStatusAndAFailover() throws Exception {
        GuidePage page = GuidePage.read("getting-started/quickstart");
        Shell shell = new Shell(Map.of());
        DatabaseControl database = new DatabaseControl(quickstart.control());
        database.awaitHealthy(Installation.TIMEOUT);
        String primary = database.primaryNode();

        assertThat(shell.runBash(localize(page.blocks("sh").get(1)))).contains("PRIMARY");
        String demo = page.script("Run the demo").strip() + " --data-dir "
                + Shell.quote(quickstart.data().toString());
        assertThat(shell.run(demo)).contains("Sent SIGKILL to " + primary).endsWith("Nothing was lost.");
    }

    private String localize(String script) {
        for (int port : List.of(8001, 8002, 8080, 9450)) {
            script = script.replace(":" + port, ":" + (port + ports.offset()));
        }
        String data = Shell.quote(quickstart.data().toString());
        return script.replace("./holdfast", "./holdfast --quickstart " + data);
    }
}
