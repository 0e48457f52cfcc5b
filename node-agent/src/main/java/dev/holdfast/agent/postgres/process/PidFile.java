package dev.holdfast.agent.postgres.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads {@code postmaster.pid}. A server that was killed leaves a stale file behind. */
public final class PidFile {

    /** Zero-based. */
    private static final int STATUS_LINE = 7;

    private final Path file;

    public PidFile(Path data) {
        this.file = data.resolve("postmaster.pid");
    }

    public Optional<Long> pid() {
        return readLine(0)
                .filter(pid -> pid.chars().allMatch(Character::isDigit) && !pid.isEmpty())
                .map(Long::parseLong);
    }

    /** Returns the postmaster's status, such as {@code ready} or {@code stopping}. */
    public Optional<String> status() {
        return readLine(STATUS_LINE);
    }

    private Optional<String> readLine(int number) {
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream().skip(number).findFirst().map(String::strip)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // The server deletes the file when it stops.
        }
    }
}
