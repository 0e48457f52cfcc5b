package dev.holdfast.agent.command;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.PostgresRole;
import java.nio.file.Path;
import java.util.Optional;

/** Performs the actions that commands request. */
public interface CommandHandler {

    /**
     * Returns whether the requested state already exists. The check is quick and has no side effects.
     *
     * @throws PostgresException if the server or its files cannot be read, so that the state is unknown
     * @throws InterruptedException if a later command cancels the check
     */
    boolean isSatisfied(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException;

    /**
     * Executes the command, blocking until it is done or interrupted. May be repeated after partial execution.
     *
     * @throws PostgresException if the node's state does not permit the command, or a step fails or times out.
     *     Completed steps are not undone
     * @throws InterruptedException if a later command or a self-fence cancels the command
     */
    Result execute(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException;

    /**
     * Stops the server of a fenced node.
     *
     * @throws PostgresException if the standby's settings cannot be written or the server cannot be stopped; it may
     *     still be running
     * @throws InterruptedException if a later command cancels the fence; the server may still be running
     */
    void fence() throws PostgresException, InterruptedException;

    /** Releases the primary lease, if there is one. A failure is reported as a problem of the node. */
    void releaseLease();

    /**
     * The result of a command.
     *
     * @param retainedDirectory the location of the replaced data; empty if none was replaced
     * @param runningRole the server's role afterward; empty if it is not running
     */
    record Result(String detail, Optional<Path> retainedDirectory, Optional<PostgresRole> runningRole) {}
}
