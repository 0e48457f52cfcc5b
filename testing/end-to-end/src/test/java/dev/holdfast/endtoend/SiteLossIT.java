package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.endtoend.site.SiteLoss;
import dev.holdfast.endtoend.site.ThreeSites;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Loses the site that has the store's primary, the application's primary and the active controller. */
@Tag("system")
@ExtendWith(NetworkNamespaceCondition.class)
class SiteLossIT {

    @Test
    void resumesWritesWithoutLossWhenTheSiteIsKilledOrPartitioned(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        assumeTrue(
                "true".equals(System.getenv("CI")) || SystemCommand.find("etcd").isPresent(),
                "etcd is not on the PATH");
        try (ThreeSites installation = ThreeSites.start(directory, ThreeSites.Storage.HOST_DISK)) {
            for (SiteLoss loss : SiteLoss.values()) {
                SiteLoss.Result result = loss.run(installation, installation.colocatePrimariesWithController());

                System.out.println(loss + ": " + result);
                System.out.println("HTTP: " + result.traffic().http());
                assertThat(result.roles()).containsExactly("store", "database", "controller");
                assertThat(result.stuck()).isEmpty();
                assertThat(result.minorityChanges()).isEmpty();
                assertThat(result.traffic().lostRows()).isEmpty();
                assertThat(result.traffic().lostRevisions()).isEmpty();
                assertThat(result.traffic().splitBrain()).isEmpty();
            }
        }
    }
}
