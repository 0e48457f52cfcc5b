package dev.holdfast.platform.store;

import dev.holdfast.api.version.ProcessView;
import dev.holdfast.model.alert.Signal;
import java.time.Duration;
import java.util.List;

/**
 * Holds the latest measurements of each control service replica. A report creates no revision and does not wait for
 * changes. Reports do not survive a crash or failover of the store. All methods throw
 * {@link StoreUnavailableException} if the store is unavailable.
 */
public interface ReplicaReports {

    /** How long a report counts, on the store's clock. */
    Duration TIME_TO_LIVE = Duration.ofSeconds(30);

    /**
     * The measurements of one replica.
     *
     * @param service the application name, such as {@code failover-service}
     * @param processes the replica itself, and the gateways and agents that it is in contact with
     */
    record Report(String service, List<Signal> signals, List<ProcessView> processes) {
        public Report {
            signals = List.copyOf(signals);
            processes = List.copyOf(processes);
        }
    }

    /** Replaces the replica's report. */
    void publish(String replica, Report report);

    /** Returns the reports that have not expired, oldest first. */
    List<Report> current();
}
