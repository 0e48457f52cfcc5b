package dev.holdfast.cli.session;

import dev.holdfast.cli.output.Terminal;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a command receives from its process. Tests replace it.
 *
 * @param variables the environment variables
 * @param home the root of the repository, if the command runs from one
 * @param sleeper blocks for the given time
 */
public record Environment(
        Terminal terminal,
        InputStream input,
        Map<String, String> variables,
        Optional<Path> home,
        InstantSource clock,
        LongSupplier nanoClock,
        Consumer<Duration> sleeper,
        Supplier<String> newId) {

    /** Set by the {@code holdfast} script. */
    private static final String HOME_PROPERTY = "holdfast.home";

    /** Returns the environment of this process, with other output streams and variables. */
    public static Environment ofProcess(Terminal terminal, Map<String, String> variables) {
        return new Environment(
                terminal,
                System.in,
                variables,
                Optional.ofNullable(System.getProperty(HOME_PROPERTY)).map(Path::of),
                InstantSource.system(),
                System::nanoTime,
                duration -> LockSupport.parkNanos(duration.toNanos()),
                () -> UUID.randomUUID().toString());
    }

    public Environment withInput(InputStream other) {
        return new Environment(terminal, other, variables, home, clock, nanoClock, sleeper, newId);
    }

    /** Returns an environment variable, unless it is unset or empty. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }
}
