package dev.holdfast.agent.isolation;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks when each standby last replied, by the agent's monotonic clock. A reply is new if its timestamp, which the
 * standby sets, differs from the previous one. Immutable.
 */
public final class StandbyReplies {

    public static final StandbyReplies NONE = new StandbyReplies(Map.of());

    private final Map<String, Reply> byName;

    private StandbyReplies(Map<String, Reply> byName) {
        this.byName = Map.copyOf(byName);
    }

    private record Reply(String time, long receivedAt) {}

    /** Returns a copy that includes these replies. Standbys that are no longer listed keep their last reply. */
    public StandbyReplies withReplies(Map<String, String> replyTimes, long now) {
        Map<String, Reply> next = new HashMap<>(byName);
        replyTimes.forEach((name, time) -> {
            Reply before = next.get(name);
            if (before == null || !before.time().equals(time)) {
                next.put(name, new Reply(time, now));
            }
        });
        return new StandbyReplies(next);
    }

    /** Returns the time since the standby's last reply, or empty if it has never replied. */
    public Optional<Duration> sinceLastReply(String name, long now) {
        return Optional.ofNullable(byName.get(name)).map(reply -> Duration.ofNanos(now - reply.receivedAt()));
    }

    /** Returns the latest time since which {@code required} of the standbys have replied, or empty if there is none. */
    public Optional<Long> lastQuorumReplyAt(int required, Collection<String> standbys) {
        List<Long> newestFirst = standbys.stream()
                .flatMap(name -> Optional.ofNullable(byName.get(name)).stream())
                .map(Reply::receivedAt)
                .sorted(Comparator.reverseOrder())
                .toList();
        return required < 1 || newestFirst.size() < required
                ? Optional.empty()
                : Optional.of(newestFirst.get(required - 1));
    }
}
