package dev.holdfast.agent.command;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.PostgresRole;
import java.nio.file.Path;
import java.util.Optional;

/** Performs the actions that commands request. */
public interface CommandHandler {

    /** Returns whether the requested state already exists. The check is quick and has no side effects. */
    boolean isSatisfied(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException;

    /** Executes the command, blocking until it is done or interrupted. May be repeated after partial execution. */
    Result execute(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException;

    /** Stops the server of a fenced node. */
    void fence() throws PostgresException, InterruptedException;

    /**
     * The result of a command.
     *
     * @param retainedDirectory the location of the replaced data; empty if none was replaced
     * @param runningRole the server's role afterward; empty if it is not running
     */
    record Result(String detail, Optional<Path> retainedDirectory, Optional<PostgresRole> runningRole) {}
}
