package dev.holdfast.endtoend;

import tools.jackson.databind.JsonNode;

/**
 * What a failover's report says was lost with the former primary.
 *
 * @param transactions that were committed there, whether or not their clients heard of it
 * @param bytes of the log
 */
public record ReportedLoss(long transactions, long bytes) {

    public static final ReportedLoss NOTHING = new ReportedLoss(0, 0);

    /** Rows that were committed and whose writer heard nothing any more, one each, and what the server commits by itself. */
    private static final int UNHEARD = LedgerTraffic.WRITERS + 1 + 3;

    /** Of a cluster that is whole again. Fails when what was lost could not be found out. */
    public static ReportedLoss of(JsonNode report) {
        ReportedLoss sum = NOTHING;
        for (JsonNode lost : report.path("lost")) {
            long transactions = lost.path("transactions").asLong(-1);
            long bytes = lost.path("bytes").asLong(-1);
            if (transactions < 0 || bytes < 0) {
                throw new IllegalStateException("the report doesn't know what was lost: " + lost);
            }
            sum = new ReportedLoss(sum.transactions + transactions, sum.bytes + bytes);
        }
        return sum;
    }

    /** Whether it is what the writers miss, and no more than may be lost. One row is one transaction. */
    public boolean isWhatWasCounted(LedgerTraffic.Result traffic) {
        int counted = traffic.lost().size();
        return counted <= transactions
                && transactions <= counted + UNHEARD
                && (counted == 0 || bytes > 0)
                && bytes <= DatabaseControl.MAXIMUM_LAG;
    }

    @Override
    public String toString() {
        return "%,d transactions in %,d bytes reported as lost".formatted(transactions, bytes);
    }
}
