package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the <em>quiet periods</em> of a server, in which an audit would only repeat its last result: the server writes no
 * WAL, so its catalogs are unchanged, no session starts or ends, and its configuration is neither edited nor reloaded.
 * Thread-safe.
 */
public final class ActivityTracker {

    /** Also applies in a quiet period, because it bounds how long weakened durability can go unnoticed. */
    public static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    /** A change can become visible after its WAL was written, and some audits run only every 3 s. */
    static final int SETTLING_SAMPLES = 5;

    /** Bounds the time until a cause without a trace here is found, such as an expired password or an included file. */
    static final int SAMPLES_PER_PERIOD = 60;

    private static final String ACTIVITY = """
            SELECT concat_ws(' ', pg_postmaster_start_time(), pg_conf_load_time(), pg_is_in_recovery(),
                CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_insert_lsn() END,
                count(*), max(backend_start))
            FROM pg_stat_activity
            WHERE backend_type IN ('client backend', 'walsender') AND application_name <> '%s'""".formatted(PostgresClient.APPLICATION_NAME);

    private Optional<String> lastSample = Optional.empty();
    private long unchangedSamples;
    private long period;

    /**
     * Samples the server. Call it after each {@link #SAMPLE_INTERVAL}, or else call {@link #reset}.
     *
     * @throws PostgresException if the server or its files cannot be read, which ends a quiet period
     */
    public void sample(LocalServer local) throws PostgresException {
        try {
            record(local.queryValue(ACTIVITY).orElseThrow()
                    + local.dataDirectory().configurationTimes());
        } catch (PostgresException e) {
            reset();
            throw e;
        }
    }

    synchronized void record(String sample) {
        unchangedSamples = lastSample.filter(sample::equals).isPresent() ? unchangedSamples + 1 : 0;
        lastSample = Optional.of(sample);
        if (unchangedSamples % SAMPLES_PER_PERIOD == 0) {
            period++;
        }
    }

    /** Ends a quiet period, because the server is not being sampled. */
    public synchronized void reset() {
        lastSample = Optional.empty();
        unchangedSamples = 0;
    }

    /** Returns a number that identifies the current quiet period, or empty if the server is not known to be quiet. */
    public synchronized OptionalLong quietPeriod() {
        return unchangedSamples >= SETTLING_SAMPLES ? OptionalLong.of(period) : OptionalLong.empty();
    }
}
