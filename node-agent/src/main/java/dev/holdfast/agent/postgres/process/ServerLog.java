package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.process.OutputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The file that receives PostgreSQL's output. */
public final class ServerLog {

    private final Path file;
    private final OutputFile output;

    public ServerLog(Path file) {
        this.file = file;
        this.output = new OutputFile(file);
    }

    /**
     * Truncates the file if it is too large, and saves its end in a second file.
     *
     * @throws PostgresException if the file cannot be truncated, or its end cannot be saved; see
     *     {@link OutputFile#rotate}
     */
    public void rotate() throws PostgresException {
        try {
            output.rotate();
        } catch (IOException e) {
            throw new PostgresException("Cannot rotate " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns the last error among the last lines, from its severity on. Empty if the file is unreadable. */
    public Optional<String> lastError(int lines) {
        return lastMessage("ERROR:", lines);
    }

    /** Like {@link #lastError}, for an operation whose failure has ended a process, such as the WAL receiver. */
    public Optional<String> lastFailure(int lines) {
        return lastMessage("FATAL:  could not ", lines);
    }

    private Optional<String> lastMessage(String start, int lines) {
        try {
            return output.lastLines(lines).reversed().stream()
                    .filter(line -> line.contains(start))
                    .findFirst()
                    .map(line -> line.substring(line.indexOf(start)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Returns the last lines, joined into one. */
    public String tail(int lines) {
        try {
            return String.join(" / ", output.lastLines(lines));
        } catch (IOException e) {
            return "(cannot read the log)";
        }
    }
}
