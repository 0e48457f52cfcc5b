package dev.holdfast.agent.command;

import dev.holdfast.api.problem.ProblemCode;

/** The decision on how to handle a command. */
sealed interface CommandDecision {

    /** The command is rejected with an error, and its fencing token is not recorded. */
    record Rejected(ProblemCode code, String reason) implements CommandDecision {}

    /** The node's state does not allow the command. Its token is still recorded, making earlier commands stale. */
    record Declined(AgentRecord next, String reason) implements CommandDecision {}

    /** The same action is already running, with this fencing token or an earlier one. */
    record Joined(AgentRecord next) implements CommandDecision {}

    /** The command is executed immediately, concurrently with any running task. The record is persisted afterward. */
    record Immediate(AgentRecord next) implements CommandDecision {}

    /** The command is executed after the record is persisted. Any running task is canceled. */
    record Accepted(AgentRecord next) implements CommandDecision {}
}
