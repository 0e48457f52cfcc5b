package dev.holdfast.endtoend.site;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A way to lose a whole site. */
public enum SiteLoss {
    /** Kills every process of the site. Its kernel still resets connections. */
    KILL,
    /** Silently drops the packets between the site and the others. Its processes keep running. */
    PARTITION;

    private static final Duration WARM_UP = Duration.ofSeconds(3);

    /** Longer than the agents' isolation timeout, so that the minority side has time to act. */
    private static final Duration MIN_DURATION = Duration.ofSeconds(15);

    /**
     * The result of losing one site. The outages are the longest between the fault and the start of the repair.
     *
     * @param roles the primaries and the controller that were in the site
     * @param minorityChanges the writes that the lost site acknowledged, and the standbys that it promoted
     * @param timeline what the processes logged from the fault until shortly after writes resumed
     * @param stuck why writes did not resume without the site, or why the site did not rejoin
     */
    public record Result(
            List<String> roles,
            Duration writeOutage,
            Duration storeOutage,
            Duration apiOutage,
            List<String> minorityChanges,
            List<String> timeline,
            Optional<String> stuck,
            SiteTraffic.Result traffic) {

        /** Returns whether all checks passed that do not depend on the machine's speed. */
        public boolean hasPassed() {
            return traffic.isValid() && minorityChanges.isEmpty() && stuck.isEmpty();
        }

        @Override
        public String toString() {
            return ("roles %s; outage of SQL %d ms, store %d ms, API %d ms; %d writes, %d lost rows, %d lost revisions,"
                            + " %d split-brain rows; minority changes %s; %d HTTP errors%s")
                    .formatted(
                            roles,
                            writeOutage.toMillis(),
                            storeOutage.toMillis(),
                            apiOutage.toMillis(),
                            traffic.acknowledged(),
                            traffic.lostRows().size(),
                            traffic.lostRevisions().size(),
                            traffic.splitBrain().size(),
                            minorityChanges,
                            traffic.http().errors().size(),
                            stuck.map(reason -> "; stuck: " + reason).orElse(""));
        }
    }

    /** Loses a site of a healthy installation under load, waits until writes resume, and repairs the site. */
    public Result run(ThreeSites installation, Site site) throws Exception {
        return run(installation, site, WARM_UP);
    }

    /** Like {@link #run(ThreeSites, Site)}, but the load runs for this long before the fault. */
    public Result run(ThreeSites installation, Site site, Duration warmUp) throws Exception {
        try (SiteTraffic traffic = SiteTraffic.start(installation, SiteTraffic.Commit.QUORUM)) {
            TimeUnit.NANOSECONDS.sleep(warmUp.toNanos());
            List<String> roles = new ArrayList<>();
            List<SiteProcess> standbys = new ArrayList<>();
            for (SiteProcess cluster : ThreeSites.CLUSTERS) {
                if (installation.primarySite(cluster).equals(site)) {
                    roles.add(cluster.name().toLowerCase(Locale.ROOT));
                } else {
                    standbys.add(cluster);
                }
            }
            if (installation.controllerSite().equals(site)) {
                roles.add("controller");
            }

            Instant faultAt = Instant.now();
            System.out.println(faultAt + " " + this + " " + site);
            long startedAt = System.nanoTime();
            switch (this) {
                case KILL -> site.network().killProcesses();
                case PARTITION -> installation.partition(site);
            }
            long lostAt = System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(MIN_DURATION.toNanos());
            boolean resumed = traffic.awaitWrites();
            List<String> minorityChanges = new ArrayList<>();
            for (SiteProcess cluster : standbys) {
                if (this == PARTITION && isPromoted(installation, site, cluster)) {
                    minorityChanges.add("promoted " + cluster.nameIn(site.number()));
                }
            }

            long repairedAt = System.nanoTime();
            Optional<String> notRecovered = installation.repair();
            SiteTraffic.Result result = traffic.finish();
            for (History history : List.of(result.database(), result.store(), result.api())) {
                history.acknowledgedBy(site.network().innerAddress(), lostAt, repairedAt)
                        .forEach(write -> minorityChanges.add("acknowledged " + write.id()));
            }
            Duration outage = result.database().throughGateways().longestOutage(startedAt, repairedAt);
            return new Result(
                    roles,
                    outage,
                    result.store().longestOutage(startedAt, repairedAt),
                    result.api().longestOutage(startedAt, repairedAt),
                    minorityChanges,
                    installation.timeline(faultAt, outage.plusSeconds(2)),
                    resumed ? notRecovered : Optional.of("writes did not resume without " + site),
                    result);
        }
    }

    private static boolean isPromoted(ThreeSites installation, Site site, SiteProcess cluster) throws SQLException {
        String url = SiteConfiguration.jdbcUrl(List.of(site), cluster.port()) + "?socketTimeout=30";
        try (Connection connection =
                DriverManager.getConnection(url, SiteConfiguration.SUPERUSER, installation.password())) {
            return !SiteTraffic.isInRecovery(connection);
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
