package dev.holdfast.agent.supervision;

import java.time.Duration;

/**
 * The intervals and timeouts of the supervisor.
 *
 * @param retryInterval between attempts to start a standby or to archive leftover WAL
 * @param isolationTimeout how long a primary may run without contact with the control plane or its synchronous standbys
 * @param confirmationTimeout how long after a pause a primary keeps serving with an unverified role
 */
public record SupervisorTimings(Duration retryInterval, Duration isolationTimeout, Duration confirmationTimeout) {}
