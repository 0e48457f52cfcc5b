package dev.holdfast.endtoend;

import tools.jackson.databind.JsonNode;

/**
 * The data that a failover report says was lost with the former primary.
 *
 * @param transactions transactions committed on it, whether or not they were acknowledged
 * @param bytes bytes of WAL
 */
public record ReportedDataLoss(long transactions, long bytes) {

    public static final ReportedDataLoss NONE = new ReportedDataLoss(0, 0);

    /** Allows for one committed but unacknowledged row per writer, plus the server's own transactions. */
    private static final int MAX_UNACKNOWLEDGED = WriteTraffic.WRITERS + 1 + 3;

    /** Reads the report of a cluster that has recovered. Fails if the data loss could not be measured. */
    public static ReportedDataLoss of(JsonNode report) {
        ReportedDataLoss sum = NONE;
        for (JsonNode lost : report.path("dataLoss")) {
            long transactions = lost.path("transactions").asLong(-1);
            long bytes = lost.path("bytes").asLong(-1);
            if (transactions < 0 || bytes < 0) {
                throw new IllegalStateException("the report has no measured data loss: " + lost);
            }
            sum = new ReportedDataLoss(sum.transactions + transactions, sum.bytes + bytes);
        }
        return sum;
    }

    /**
     * Returns whether this matches the writers' missing rows and is within the maximum lag. Each row is one
     * transaction.
     */
    public boolean isConsistentWith(WriteTraffic.Result traffic) {
        int counted = traffic.lost().size();
        return counted <= transactions
                && transactions <= counted + MAX_UNACKNOWLEDGED
                && (counted == 0 || bytes > 0)
                && bytes <= DatabaseControl.MAXIMUM_LAG;
    }

    @Override
    public String toString() {
        return "%,d transactions in %,d bytes reported as lost".formatted(transactions, bytes);
    }
}
