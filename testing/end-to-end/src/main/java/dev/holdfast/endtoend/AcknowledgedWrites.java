package dev.holdfast.endtoend;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The writes that servers acknowledged as committed. Times are {@link System#nanoTime} values. */
record AcknowledgedWrites(List<Row> rows) {

    AcknowledgedWrites {
        rows = List.copyOf(rows);
    }

    /**
     * An acknowledged row.
     *
     * @param server the address and timeline of the server that acknowledged it, so that a server that is promoted again
     *     counts as a new one
     * @param throughGateway false if it was written over a direct connection to the server
     */
    record Row(String name, String server, boolean throughGateway, long sentAt, long acknowledgedAt) {}

    /**
     * Returns the rows that a server acknowledged although they were sent after another server had taken over. The send
     * time is used because an acknowledgment can arrive late, for example from a server that was frozen.
     */
    List<String> splitBrain() {
        Map<String, Long> takenOverAt = new HashMap<>();
        Map<String, Long> firstAcknowledgedAt = new HashMap<>();
        rows.forEach(row -> firstAcknowledgedAt.merge(row.server(), row.acknowledgedAt(), Math::min));
        firstAcknowledgedAt.forEach((server, since) -> firstAcknowledgedAt.values().stream()
                .filter(other -> other > since)
                .min(Comparator.naturalOrder())
                .ifPresent(other -> takenOverAt.put(server, other)));
        return rows.stream()
                .filter(row -> row.sentAt() > takenOverAt.getOrDefault(row.server(), Long.MAX_VALUE))
                .map(row -> row.name() + " by " + row.server())
                .sorted()
                .toList();
    }

    /**
     * Returns the longest time without an acknowledgment through the gateway. An ongoing outage counts up to
     * {@code end}.
     */
    Duration longestWriteOutage(long end) {
        long[] times = rows.stream()
                .filter(Row::throughGateway)
                .mapToLong(Row::acknowledgedAt)
                .filter(acknowledgedAt -> acknowledgedAt < end)
                .sorted()
                .toArray();
        if (times.length == 0) {
            throw new IllegalStateException("no row was acknowledged through the gateway");
        }
        long longest = end - times[times.length - 1];
        for (int index = 1; index < times.length; index++) {
            longest = Math.max(longest, times[index] - times[index - 1]);
        }
        return Duration.ofNanos(longest);
    }
}
