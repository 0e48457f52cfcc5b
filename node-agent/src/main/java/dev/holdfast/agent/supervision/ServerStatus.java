package dev.holdfast.agent.supervision;

import dev.holdfast.agent.isolation.StandbyReplies;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.api.agent.PostgresState;
import java.util.Optional;

/**
 * The result of the supervisor's last check.
 *
 * @param startedAt when the check began, on the monotonic clock; the observation is at least this recent
 * @param observedAt when it ended, on the monotonic clock
 * @param detail a human-readable reason for the state, if there is one
 * @param observation empty if the server did not respond
 */
public record ServerStatus(
        long startedAt,
        long observedAt,
        PostgresState state,
        Optional<String> detail,
        Optional<ServerObservation> observation,
        StandbyReplies replies) {

    static ServerStatus unknown(long observedAt) {
        return new ServerStatus(
                observedAt, observedAt, PostgresState.STOPPED, Optional.empty(), Optional.empty(), StandbyReplies.NONE);
    }
}
