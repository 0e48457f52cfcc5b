package dev.holdfast.api.agent;

import dev.holdfast.model.postgres.Lsn;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * A standby as reported by its primary.
 *
 * @param name application name of the standby, which is its node ID
 * @param state WAL sender state, such as {@code streaming} or {@code catchup}
 * @param syncState one of {@code async}, {@code potential}, {@code sync} and {@code quorum}
 * @param sent last LSN sent to the standby
 * @param written last LSN written by the standby
 * @param flushed last LSN flushed by the standby
 * @param replayed last LSN replayed by the standby
 * @param millisSinceLastReply time since the standby's last reply, in milliseconds on the monotonic clock of the
 *     primary's agent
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
