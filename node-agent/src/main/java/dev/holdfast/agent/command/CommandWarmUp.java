package dev.holdfast.agent.command;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import jakarta.validation.Validator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Parses, validates and decides the commands of a failover for an imaginary node, so that the JVM has loaded that code
 * when the real ones arrive. It executes nothing, and writes no file.
 */
@Component
record CommandWarmUp(JsonMapper json, Validator validator) implements ApplicationRunner {

    private static final Logger log = LoggerFactory.getLogger(CommandWarmUp.class);

    @Override
    public void run(ApplicationArguments arguments) {
        // The log lines of commands need the toString methods of the same records.
        String result = promoteImaginaryNode().toString();
        log.debug("The warm-up ended with {}", result);
    }

    AgentRecord promoteImaginaryNode() {
        NodeId other = new NodeId("other");
        SyncQuorum quorum = new SyncQuorum(1, Set.of(other));
        List<CommandAction> actions = List.of(
                new CommandAction.Follow(other, new Endpoint("other.invalid", 5432)),
                new CommandAction.Detach(quorum),
                new CommandAction.Promote(quorum),
                new CommandAction.Synchronize(quorum),
                new CommandAction.Verify());
        AgentRecord record = AgentRecord.empty(new ClusterId("warm-up"), new NodeId("warm-up"));
        String stored = json.writeValueAsString(record);
        for (CommandAction action : actions) {
            FencingToken token = new FencingToken(1, record.accepted().step() + 1);
            byte[] request = json.writeValueAsBytes(new AgentCommand(record.cluster(), record.node(), token, action));
            AgentCommand command = json.readValue(request, AgentCommand.class);
            if (validator.validate(command).isEmpty()
                    && CommandDecider.decide(record, Optional.empty(), command)
                            instanceof CommandDecision.Accepted(AgentRecord accepted)) {
                record = CommandDecider.recordAfterExecution(accepted, command, Optional.empty());
            }
            stored = AgentRecordFile.encode(stored, record);
        }
        return record;
    }
}
