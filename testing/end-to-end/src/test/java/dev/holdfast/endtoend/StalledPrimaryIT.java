package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A primary that stops committing without closing its connections is replaced, and the report gives the full outage. */
@Tag("system")
@ExtendWith(DefaultQuickstart.class)
class StalledPrimaryIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final RunningQuickstart quickstart;
    private final DatabaseControl database;

    StalledPrimaryIT(RunningQuickstart quickstart) {
        this.quickstart = quickstart;
        this.database = quickstart.databaseControl();
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    @BeforeEach
    void awaitHealthyCluster() throws Exception {
        database.awaitHealthy(TIMEOUT);
        database.acknowledgeFailovers();
    }

    @RepeatedTest(3)
    void replacesFrozenPrimary() throws Exception {
        DatabaseNode primary = quickstart.databaseNode(database.primaryNode());
        assertReplacedUnderLoad(primary::freeze, primary::thaw);
    }

    @Test
    void replacesPrimaryWhoseFileSystemIsFrozen() throws Exception {
        String node = database.primaryNode().equals("db-1") ? "db-2" : "db-1";
        Path data = quickstart.databaseNode(node).data();
        Shell shell = new Shell(Map.of("DATA", data.toString()));
        shell.require(
                "[ $(id -u) = 0 ] && [ -e /dev/loop-control ] && command -v mkfs.ext4 && command -v fsfreeze",
                "Needs root, loop devices and: apt-get install e2fsprogs util-linux");
        whileStopped(node, () -> shell.run("""
                truncate -s 2G "$DATA.img"; mkfs.ext4 -q "$DATA.img"
                mkdir "$DATA.volume"; mount -o loop "$DATA.img" "$DATA.volume"; rm "$DATA.img"
                chown --reference "$DATA" "$DATA.volume"; mv "$DATA" "$DATA.volume/data"; ln -s data.volume/data "$DATA"
                """));
        try {
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> database.switchover(node));
            await().atMost(TIMEOUT).until(database::primaryNode, node::equals);
            database.awaitHealthy(TIMEOUT);

            Duration outage = assertReplacedUnderLoad(
                    () -> shell.run("fsfreeze --freeze \"$DATA\""), () -> shell.run("fsfreeze --unfreeze \"$DATA\""));

            assertThat(outage).isLessThan(Duration.ofSeconds(15));
            assertThat(data).as("the link after the node rejoined").isSymbolicLink();
        } finally {
            whileStopped(node, () -> shell.run("""
                    rm "$DATA"; mv "$DATA.volume/data" "$DATA"; umount "$DATA.volume"; rmdir "$DATA.volume"
                    """));
        }
    }

    private void whileStopped(String node, Step step) throws IOException, InterruptedException {
        quickstart.stopProcess(node);
        await().atMost(TIMEOUT)
                .until(() -> !Files.exists(quickstart.databaseNode(node).data().resolve("postmaster.pid")));
        step.run();
        quickstart.startProcess(node);
        database.awaitHealthy(TIMEOUT);
    }

    /** Returns the longest time for which no client had a write acknowledged. */
    private Duration assertReplacedUnderLoad(Step stall, Step resume) throws Exception {
        String formerPrimary = database.primaryNode();
        WriteTraffic.Result result;
        try (WriteTraffic traffic = new WriteTraffic(quickstart.database())) {
            traffic.start();
            traffic.awaitRows(200, TIMEOUT);
            stall.run();
            try {
                database.awaitPrimaryReplaced(formerPrimary, TIMEOUT);
                traffic.awaitRows(200, TIMEOUT);
            } finally {
                resume.run();
            }
            database.awaitHealthy(TIMEOUT);
            result = traffic.finish();
        }
        Duration reported = parse(database.latestReport().path("outage").asString());
        System.out.println(result + "; reported outage: " + reported.toMillis() + " ms");
        assertThat(result.lost()).isEmpty();
        assertThat(result.splitBrain()).isEmpty();
        // Clients also need time to reconnect, which Holdfast cannot observe.
        Duration uncertainty =
                parse(database.latestReport().path("outageUncertainty").asString());
        assertThat(reported.plus(uncertainty))
                .isGreaterThan(result.longestWriteOutage().minusMillis(250));
        return result.longestWriteOutage();
    }

    /** Parses a duration of the API: {@code 1200ms} or {@code 3s}. */
    private static Duration parse(String text) {
        if (text.endsWith("ms")) {
            return Duration.ofMillis(Long.parseLong(text.replace("ms", "")));
        }
        return Duration.parse("PT" + text);
    }
}
