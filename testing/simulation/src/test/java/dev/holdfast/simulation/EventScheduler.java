package dev.holdfast.simulation;

import java.util.PriorityQueue;

/** A discrete-event scheduler with virtual time. Events run in time order, and in creation order at equal times. */
final class EventScheduler {

    private record Event(long at, long sequence, Runnable work) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(sequence, other.sequence);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long now;
    private long sequence;

    /** Returns the milliseconds since the start. */
    long now() {
        return now;
    }

    void after(long millis, Runnable work) {
        events.add(new Event(now + millis, sequence++, work));
    }

    /** Runs the next event, unless it is due after {@code end}. */
    boolean step(long end) {
        Event next = events.peek();
        if (next == null || next.at > end) {
            now = end;
            return false;
        }
        events.poll();
        now = next.at;
        next.work.run();
        return true;
    }
}
