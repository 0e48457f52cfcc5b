package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.endtoend.site.LoopDisk;
import dev.holdfast.endtoend.site.SiteLoss;
import dev.holdfast.endtoend.site.SiteOptions;
import dev.holdfast.endtoend.site.SiteProcess;
import dev.holdfast.endtoend.site.SiteTraffic;
import dev.holdfast.endtoend.site.ThreeSites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Loses the site that has the store's primary, the application's primary and the active controller. */
@Tag("system")
@ExtendWith(NetworkNamespaceCondition.class)
class SiteLossIT {

    @BeforeAll
    static void requireEtcd() {
        assumeTrue(
                "true".equals(System.getenv("CI")) || SystemCommand.find("etcd").isPresent(),
                "etcd is not on the PATH");
    }

    @Test
    void resumesWritesWhenASiteIsKilledAndNamesTheProcessesOfALostSite(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (ThreeSites installation = ThreeSites.start(directory, SiteOptions.DEFAULT.colocated())) {
            assertSurvives(installation, SiteLoss.KILL);

            ControlApi control = installation.control(installation.sites().getFirst());
            installation.partition(installation.sites().getLast());

            await().atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(5))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(control.get("/api/v1/risks")
                                    .path("items")
                                    .valueStream()
                                    .filter(risk -> risk.has("alert"))
                                    .map(risk -> risk.path("summary").asString())
                                    .collect(Collectors.joining("\n")))
                            .containsOnlyOnce("The gateway-service at")
                            .containsOnlyOnce("The failover-service at")
                            .containsOnlyOnce("The region-service at")
                            .containsOnlyOnce("sends no heartbeat"));
        }
    }

    @Test
    void resumesWritesWithoutLossWhenTheSiteIsPartitioned(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (ThreeSites installation = ThreeSites.start(directory, SiteOptions.DEFAULT.colocated())) {
            assertSurvives(installation, SiteLoss.PARTITION);
        }
    }

    @Test
    void separatesThePrimariesAndRecoversFromThePowerLossOfAllSites(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        assumeTrue(
                "true".equals(System.getenv("CI"))
                        || LoopDisk.unavailableReason().isEmpty(),
                () -> LoopDisk.unavailableReason().orElseThrow());
        try (ThreeSites installation =
                        ThreeSites.start(directory, SiteOptions.DEFAULT.with(SiteOptions.Storage.LOOP_DISKS));
                SiteTraffic traffic = SiteTraffic.start(installation, SiteTraffic.Commit.QUORUM)) {
            installation.awaitSeparation();
            assertThat(installation.epoch(SiteProcess.DATABASE)).isOne();

            installation.cutPower(installation.sites());

            assertThat(installation.repair()).isEmpty();
            assertThat(traffic.awaitWrites()).isTrue();
            SiteTraffic.Result result = traffic.finish();
            assertThat(result.lostRows()).isEmpty();
            assertThat(result.lostRevisions()).isEmpty();
            assertThat(result.splitBrain()).isEmpty();
        }
    }

    private static void assertSurvives(ThreeSites installation, SiteLoss loss) throws Exception {
        SiteLoss.Result result = loss.run(installation, installation.primarySite(SiteProcess.DATABASE));

        System.out.println(loss + ": " + result);
        result.timeline().forEach(System.out::println);
        System.out.println("HTTP: " + result.traffic().http());
        assertThat(result.roles()).containsExactly("store", "database", "controller");
        assertThat(result.stuck()).isEmpty();
        assertThat(result.minorityChanges()).isEmpty();
        assertThat(result.traffic().lostRows()).isEmpty();
        assertThat(result.traffic().lostRevisions()).isEmpty();
        assertThat(result.traffic().splitBrain()).isEmpty();
    }
}
