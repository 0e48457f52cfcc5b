package dev.holdfast.agent.supervision;

import dev.holdfast.model.postgres.WriteEvidence;
import dev.holdfast.model.postgres.WriteEvidence.QuorumLoss;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/** Remembers when replication last made or lacked progress. One thread records; any thread can read. */
public final class WriteHistory {

    private final Supplier<Duration> uptime;
    private volatile Optional<Duration> lastWalReceivedAt = Optional.empty();
    private volatile Optional<QuorumLoss> lastQuorumLoss = Optional.empty();
    private Quorum quorum = Quorum.NOT_ESTABLISHED;

    private enum Quorum {
        /** A new primary waits for its standbys as part of a failover, which the control plane observes. */
        NOT_ESTABLISHED,
        REPLYING,
        LOST
    }

    WriteHistory(Supplier<Duration> uptime) {
        this.uptime = uptime;
    }

    void recordWalReceived() {
        lastWalReceivedAt = Optional.of(now());
    }

    /** @param silence the time since a quorum last replied; empty unless a primary that needs one was just observed */
    void recordQuorumSilence(Optional<Duration> silence) {
        if (silence.isEmpty()) {
            quorum = Quorum.NOT_ESTABLISHED;
        } else if (silence.get().compareTo(PostgresSupervisor.MAX_REPLY_GAP) < 0) {
            quorum = Quorum.REPLYING;
        } else if (quorum != Quorum.NOT_ESTABLISHED) {
            Duration now = now();
            Duration from = quorum == Quorum.LOST
                    ? lastQuorumLoss.orElseThrow().from()
                    : now.minusMillis(silence.get().toMillis());
            lastQuorumLoss = Optional.of(new QuorumLoss(from, now));
            quorum = Quorum.LOST;
        }
    }

    public WriteEvidence toEvidence(boolean diskFull, boolean storageSlow) {
        return new WriteEvidence(lastWalReceivedAt, lastQuorumLoss, diskFull, storageSlow);
    }

    private Duration now() {
        return uptime.get().truncatedTo(ChronoUnit.MILLIS);
    }
}
