package dev.holdfast.endtoend;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What writers were told is committed, and what that shows. Times are by {@link System#nanoTime}. */
record Acknowledgements(List<Row> rows) {

    Acknowledgements {
        rows = List.copyOf(rows);
    }

    /**
     * One row.
     *
     * @param server that acknowledged it
     * @param throughGateway or over a session with the server itself
     */
    record Row(String name, String server, boolean throughGateway, long sentAt, long answeredAt) {}

    /**
     * The rows that a server acknowledged although they were sent to it after another had taken over. An answer may arrive late,
     * as from a server that was frozen on the way; what counts is when the row was sent.
     */
    List<String> splitBrain() {
        Map<String, Long> takenOverAt = new HashMap<>();
        Map<String, Long> firstAnswers = new HashMap<>();
        rows.forEach(row -> firstAnswers.merge(row.server(), row.answeredAt(), Math::min));
        firstAnswers.forEach((server, since) -> firstAnswers.values().stream()
                .filter(other -> other > since)
                .min(Comparator.naturalOrder())
                .ifPresent(other -> takenOverAt.put(server, other)));
        return rows.stream()
                .filter(row -> row.sentAt() > takenOverAt.getOrDefault(row.server(), Long.MAX_VALUE))
                .map(row -> row.name() + " by " + row.server())
                .sorted()
                .toList();
    }

    /** Without an acknowledgement through the gateway; an outage that still runs at the end counts up to there. */
    Duration longestSilence(long end) {
        long[] times = rows.stream()
                .filter(Row::throughGateway)
                .mapToLong(Row::answeredAt)
                .filter(answeredAt -> answeredAt < end)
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
