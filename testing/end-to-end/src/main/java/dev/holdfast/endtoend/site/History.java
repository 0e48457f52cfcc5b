package dev.holdfast.endtoend.site;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The writes that one system acknowledged, and the checks on them. A write that failed or timed out may or may not have
 * taken effect, and is not part of the history. Times are {@link System#nanoTime} values of one process.
 */
public record History(List<Write> writes) {

    /** A shorter interval between acknowledgments is latency, not downtime. */
    public static final Duration MIN_OUTAGE = Duration.ofSeconds(1);

    public History {
        writes = List.copyOf(writes);
    }

    /**
     * An acknowledged write.
     *
     * @param id what must be found afterward
     * @param server the address of the PostgreSQL server or API gateway that acknowledged it
     * @param timeline the PostgreSQL timeline ID on which it was written; 0 for an API write
     * @param throughGateway false if it was written over a direct connection to the server
     */
    public record Write(
            String id, String server, long timeline, boolean throughGateway, long sentAt, long acknowledgedAt) {}

    /** One period in which a server was the primary. Every promotion starts a new timeline. */
    private record Term(String server, long timeline) {

        static Term of(Write write) {
            return new Term(write.server(), write.timeline());
        }

        /** Timeline IDs can collide (ADR 10, decision 6), but then at most one of the servers may acknowledge writes. */
        boolean excludes(Term other) {
            return !equals(other) && timeline >= other.timeline;
        }
    }

    /** Returns the writes whose IDs are not among those found after the run. */
    public List<Write> lost(Set<String> found) {
        return writes.stream().filter(write -> !found.contains(write.id())).toList();
    }

    /**
     * Returns the rows that a primary acknowledged although they were sent after a newer primary had acknowledged one.
     * The late acknowledgment of a row that was sent earlier is allowed, provided that it is not {@link #lost} (ADR 10,
     * decision 8).
     */
    public List<Write> splitBrain() {
        Map<Term, Long> firstAcknowledgedAt =
                writes.stream().collect(Collectors.toMap(Term::of, Write::acknowledgedAt, Math::min));
        return writes.stream()
                .filter(write -> firstAcknowledgedAt.entrySet().stream()
                        .anyMatch(
                                first -> first.getKey().excludes(Term.of(write)) && first.getValue() < write.sentAt()))
                .toList();
    }

    /** Returns the writes that the server both received and acknowledged within the interval. */
    public List<Write> acknowledgedBy(String server, long from, long to) {
        return writes.stream()
                .filter(write -> write.server().equals(server) && write.sentAt() > from && write.acknowledgedAt() < to)
                .toList();
    }

    /** Returns the part of the history that went through gateways. */
    public History throughGateways() {
        return new History(writes.stream().filter(Write::throughGateway).toList());
    }

    /** Returns the longest part of the interval without an acknowledgment. */
    public Duration longestOutage(long from, long to) {
        return Duration.ofNanos(gaps(from, to).max().orElseThrow());
    }

    /** Returns the fraction of the interval, from 0 to 1, that is outside outages of one second or more. */
    public double availability(long from, long to) {
        return 1
                - (double) gaps(from, to)
                                .filter(gap -> gap >= MIN_OUTAGE.toNanos())
                                .sum()
                        / (to - from);
    }

    private LongStream gaps(long from, long to) {
        return intervals(from, to).mapToLong(Gap::nanos);
    }

    /** A time without an acknowledgment. */
    public record Gap(long from, long to) {
        public long nanos() {
            return to - from;
        }

        public boolean overlaps(Gap other) {
            return from < other.to && to > other.from;
        }
    }

    /** Returns the gaps of one second or more. */
    public List<Gap> outages(long from, long to) {
        return intervals(from, to)
                .filter(gap -> gap.nanos() >= MIN_OUTAGE.toNanos())
                .toList();
    }

    private Stream<Gap> intervals(long from, long to) {
        long[] times = LongStream.concat(
                        LongStream.of(from, to), writes.stream().mapToLong(Write::acknowledgedAt))
                .filter(time -> time >= from && time <= to)
                .sorted()
                .toArray();
        return IntStream.range(1, times.length).mapToObj(index -> new Gap(times[index - 1], times[index]));
    }
}
