package dev.holdfast.agent.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The superuser's password, which is fixed or comes from a file. Thread-safe. */
public final class SuperuserPassword {

    private final Optional<Path> file;
    private volatile String current;

    private SuperuserPassword(Optional<Path> file, String current) {
        this.file = file;
        this.current = current;
    }

    public static SuperuserPassword of(String password) {
        return new SuperuserPassword(Optional.empty(), password);
    }

    /**
     * Reads the password from the first line of a file.
     *
     * @throws PostgresException if the file cannot be read, or that line is blank
     */
    public static SuperuserPassword fromFile(Path file) throws PostgresException {
        return new SuperuserPassword(Optional.of(file), read(file));
    }

    /** Returns the password that was read last. Does no I/O. */
    public String current() {
        return current;
    }

    /**
     * Reads the file again, if there is one.
     *
     * @throws PostgresException if the file cannot be read, or its first line is blank; the password is unchanged
     */
    public void refresh() throws PostgresException {
        if (file.isPresent()) {
            current = read(file.get());
        }
    }

    private static String read(Path file) throws PostgresException {
        String setting = "holdfast.agent.postgres.password-file (" + file + ")";
        try {
            return Files.readString(file)
                    .lines()
                    .findFirst()
                    .filter(line -> !line.isBlank())
                    .orElseThrow(() -> new PostgresException(setting + " must have the password in its first line"));
        } catch (IOException e) {
            throw new PostgresException(setting + " must be a readable file in UTF-8: " + e, e);
        }
    }
}
