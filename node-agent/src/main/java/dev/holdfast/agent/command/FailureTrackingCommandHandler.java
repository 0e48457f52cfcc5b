package dev.holdfast.agent.command;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.postgres.NodeProblem;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Remembers why commands keep failing, so that the control plane can name the root cause. Thread-safe. */
public final class FailureTrackingCommandHandler implements CommandHandler {

    /** The controller repeats a failing command much sooner than this. */
    private static final Duration RETENTION = Duration.ofMinutes(2);

    private static final int MAX_LENGTH = 1000;

    private final CommandHandler delegate;

    private final LongSupplier nanoClock;

    private volatile Optional<Failure> last = Optional.empty();

    private record Failure(CommandAction action, String message, boolean repeated, long at) {}

    public FailureTrackingCommandHandler(CommandHandler delegate, LongSupplier nanoClock) {
        this.delegate = delegate;
        this.nanoClock = nanoClock;
    }

    /** Returns the last error if at least two commands in a row have failed recently. */
    public Optional<String> repeated() {
        return recentFailure().filter(Failure::repeated).map(Failure::message);
    }

    /**
     * Returns the repeated failure as a problem.
     *
     * @param streaming whether the node streams from its upstream, which it can achieve after its commands have failed
     */
    public Optional<NodeProblem> problem(boolean streaming) {
        return recentFailure()
                .filter(Failure::repeated)
                .filter(failure -> !(streaming && failure.action() instanceof CommandAction.Follow))
                .map(failure -> new NodeProblem(
                        NodeProblem.Type.COMMAND_FAILING, "cannot execute its commands: " + failure.message()));
    }

    private void forgetFailureOf(AgentCommand command) {
        if (last.filter(failure -> failure.action().getClass().isInstance(command.action()))
                .isPresent()) {
            last = Optional.empty();
        }
    }

    private Optional<Failure> recentFailure() {
        return last.filter(failure -> nanoClock.getAsLong() - failure.at() < RETENTION.toNanos());
    }

    @Override
    public boolean isSatisfied(AgentCommand command, AgentRecord record)
            throws PostgresException, InterruptedException {
        boolean satisfied = delegate.isSatisfied(command, record);
        if (satisfied) {
            forgetFailureOf(command);
        }
        return satisfied;
    }

    @Override
    public Result execute(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException {
        try {
            Result result = delegate.execute(command, record);
            // Leases and fences succeed between the attempts of a command that keeps failing.
            if (result.runningRole().isPresent()) {
                last = Optional.empty();
            } else {
                forgetFailureOf(command);
            }
            return result;
        } catch (PostgresException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e; // A later command has canceled this one, which closed its connection.
            }
            String message = command.action().getClass().getSimpleName() + " failed: " + e.getMessage();
            last = Optional.of(new Failure(
                    command.action(),
                    message.substring(0, Math.min(message.length(), MAX_LENGTH)),
                    recentFailure().isPresent(),
                    nanoClock.getAsLong()));
            throw e;
        }
    }

    @Override
    public void fence() throws PostgresException, InterruptedException {
        delegate.fence();
    }

    @Override
    public void releaseLease() {
        delegate.releaseLease();
    }
}
