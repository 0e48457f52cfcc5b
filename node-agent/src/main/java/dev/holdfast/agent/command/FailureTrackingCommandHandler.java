package dev.holdfast.agent.command;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.agent.AgentCommand;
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

    private record Failure(String message, boolean repeated, long at) {}

    public FailureTrackingCommandHandler(CommandHandler delegate, LongSupplier nanoClock) {
        this.delegate = delegate;
        this.nanoClock = nanoClock;
    }

    /** Returns the last error if at least two commands in a row have failed recently. */
    public Optional<String> repeated() {
        return recentFailure().filter(Failure::repeated).map(Failure::message);
    }

    private Optional<Failure> recentFailure() {
        return last.filter(failure -> nanoClock.getAsLong() - failure.at() < RETENTION.toNanos());
    }

    @Override
    public boolean isSatisfied(AgentCommand command, AgentRecord record)
            throws PostgresException, InterruptedException {
        return delegate.isSatisfied(command, record);
    }

    @Override
    public Result execute(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException {
        try {
            Result result = delegate.execute(command, record);
            // Leases and fences succeed between the attempts of a command that keeps failing.
            if (result.runningRole().isPresent()) {
                last = Optional.empty();
            }
            return result;
        } catch (PostgresException e) {
            String message = command.action().getClass().getSimpleName() + " failed: " + e.getMessage();
            last = Optional.of(new Failure(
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
}
