package dev.holdfast.agent.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import org.junit.jupiter.api.Test;

class FailureTrackingCommandHandlerTest {

    private static final AgentCommand COMMAND = CommandDeciderTest.command(1, 1, new CommandAction.Create());

    private final FailureTrackingCommandHandler handler =
            new FailureTrackingCommandHandler(new FailingHandler(), () -> 0);

    @Test
    void reportsSecondFailure() {
        execute();
        assertThat(handler.repeated()).isEmpty();
        execute();
        assertThat(handler.repeated()).contains("Create failed: socket closed");
    }

    @Test
    void ignoresFailureOfCanceledCommand() {
        execute();
        Thread.currentThread().interrupt();
        try {
            execute();
        } finally {
            Thread.interrupted();
        }
        assertThat(handler.repeated()).isEmpty();
    }

    private void execute() {
        assertThatThrownBy(() -> handler.execute(COMMAND, AgentRecord.empty(COMMAND.cluster(), COMMAND.node())))
                .isInstanceOf(PostgresException.class);
    }

    private static final class FailingHandler implements CommandHandler {

        @Override
        public boolean isSatisfied(AgentCommand command, AgentRecord record) {
            return false;
        }

        @Override
        public Result execute(AgentCommand command, AgentRecord record) throws PostgresException {
            throw new PostgresException("socket closed");
        }

        @Override
        public void fence() {}

        @Override
        public void releaseLease() {}
    }
}
