package dev.holdfast.api.agent;

import dev.holdfast.model.postgres.Lsn;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * A standby as reported by its primary.
 *
 * @param name the name with which the standby connects, which is its node ID
 * @param state such as {@code streaming} or {@code catchup}
 * @param syncState {@code async}, {@code potential}, {@code sync} or {@code quorum}
 * @param millisSinceLastReply the time since the last reply, on the monotonic clock of the primary's agent
 */
@RecordBuilder
public record StandbyView(
        String name,
        String state,
        String syncState,
        Optional<Lsn> sent,
        Optional<Lsn> written,
        Optional<Lsn> flushed,
        Optional<Lsn> replayed,
        long millisSinceLastReply)
        implements StandbyViewBuilder.With {}
