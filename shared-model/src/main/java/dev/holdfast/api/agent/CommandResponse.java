package dev.holdfast.api.agent;

import dev.holdfast.model.replication.FencingToken;
import java.util.Optional;

/**
 * An agent's response to a command.
 *
 * @param fencingToken fencing token of the command
 * @param outcome command status
 * @param detail human-readable result or error
 * @param retainedDirectory location of the data directory that a rewind or clone replaced
 * @param report node state after the command. Absent when nested in a report.
 */
public record CommandResponse(
        FencingToken fencingToken,
        CommandOutcome outcome,
        String detail,
        Optional<String> retainedDirectory,
        Optional<AgentReport> report) {

    /** Creates a response without a report. */
    public static CommandResponse of(AgentCommand command, CommandOutcome outcome, String detail) {
        return new CommandResponse(command.fencingToken(), outcome, detail, Optional.empty(), Optional.empty());
    }

    public CommandResponse withReport(AgentReport newReport) {
        return new CommandResponse(fencingToken, outcome, detail, retainedDirectory, Optional.of(newReport));
    }
}
