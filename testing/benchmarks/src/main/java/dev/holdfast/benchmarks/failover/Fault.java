package dev.holdfast.benchmarks.failover;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** A fault to inject into the primary, and its repair after the failover. */
enum Fault {
    /** Kills the agent, the postmaster and its children. The agent is restarted after a delay. */
    CRASH {
        @Override
        void inject(ClusterUnderTest database, String primary) throws Exception {
            database.node(primary).crash();
        }

        @Override
        void repair(ClusterUnderTest database, String primary, Timing timing) throws Exception {
            timing.sleep(CRASH_DOWNTIME);
            timing.markRepaired();
            database.restartNode(primary);
        }
    },

    /** Kills only the postmaster. The agent keeps running and must handle the failure. */
    POSTMASTER {
        @Override
        void inject(ClusterUnderTest database, String primary) throws Exception {
            database.node(primary).killPostmaster();
        }

        @Override
        void repair(ClusterUnderTest database, String primary, Timing timing) {
            timing.markRepaired();
        }
    },

    /** Suspends every process of the node and resumes them later. */
    FREEZE {
        @Override
        void inject(ClusterUnderTest database, String primary) throws Exception {
            database.node(primary).freeze();
        }

        @Override
        void repair(ClusterUnderTest database, String primary, Timing timing) throws Exception {
            timing.sleep(timing.remainingFreeze());
            timing.markRepaired();
            database.node(primary).thaw();
        }
    },

    /** Blocks all network traffic to and from the node. */
    PARTITION {
        @Override
        void inject(ClusterUnderTest database, String primary) throws Exception {
            database.network(primary).partition();
        }

        @Override
        void repair(ClusterUnderTest database, String primary, Timing timing) throws Exception {
            timing.sleep(timing.remainingPartition());
            timing.markRepaired();
            database.network(primary).heal();
        }
    },

    /** Requests a switchover, as an operator would. */
    SWITCHOVER {
        @Override
        void inject(ClusterUnderTest database, String primary) throws Exception {
            database.switchover();
        }

        @Override
        void repair(ClusterUnderTest database, String primary, Timing timing) {
            timing.markRepaired();
        }
    };

    private static final Duration CRASH_DOWNTIME = Duration.ofSeconds(5);

    abstract void inject(ClusterUnderTest database, String primary) throws Exception;

    /** Repairs the fault after another node has become primary, and records the time of the repair. */
    abstract void repair(ClusterUnderTest database, String primary, Timing timing) throws Exception;

    /** Returns the name used on the command line and in the output. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The timing of one run. */
    static final class Timing {

        private final Duration freeze;
        private final Duration partition;
        private final long injectedAt = System.nanoTime();
        private long repairedAt;

        Timing(Duration freeze, Duration partition) {
            this.freeze = freeze;
            this.partition = partition;
        }

        /** Returns the remaining freeze time, counted from the injection of the fault. */
        Duration remainingFreeze() {
            return freeze.minusNanos(System.nanoTime() - injectedAt);
        }

        Duration remainingPartition() {
            return partition.minusNanos(System.nanoTime() - injectedAt);
        }

        void sleep(Duration duration) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        }

        void markRepaired() {
            repairedAt = System.nanoTime();
        }

        Duration sinceRepair() {
            return Duration.ofNanos(System.nanoTime() - repairedAt);
        }
    }
}
