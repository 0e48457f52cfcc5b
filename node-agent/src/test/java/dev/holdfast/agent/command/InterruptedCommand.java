package dev.holdfast.agent.command;

import dev.holdfast.api.agent.AgentCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Writes the record of an agent that was killed after it persisted a command and before it executed it. */
public final class InterruptedCommand {

    private InterruptedCommand() {}

    /**
     * Records the command as accepted.
     *
     * @param stateDirectory of a stopped agent
     */
    public static void persist(Path stateDirectory, AgentCommand command) throws IOException {
        AgentRecordFile file = new AgentRecordFile(stateDirectory, command.cluster(), command.node());
        CommandDecision commandDecision = CommandDecider.decide(file.load(), Optional.empty(), command);
        if (!(commandDecision instanceof CommandDecision.Accepted(var next))) {
            throw new IllegalArgumentException("The agent would not accept the command: " + commandDecision);
        }
        file.save(next);
    }
}
