package dev.holdfast.agent.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Guards the state directory against use by an agent that would misread its files. */
public final class StateDirectory {

    /** Increment this when the previous agent's files cannot be read without loss. */
    private static final String FORMAT = "1";

    private StateDirectory() {}

    /**
     * Checks the format of the directory. A directory without state is created if necessary, and its format is
     * recorded. Call this before anything reads or writes state.
     *
     * @throws IOException if the directory holds state in another format; it is not modified
     */
    public static void initialize(Path directory) throws IOException {
        Path marker = directory.resolve("format");
        if (FileTree.exists(marker)) {
            String found = Files.readString(marker).strip();
            if (!found.equals(FORMAT)) {
                throw incompatible(directory, found);
            }
        } else {
            Files.createDirectories(directory);
            DurableFile.write(marker, FORMAT + "\n");
        }
    }

    private static IOException incompatible(Path directory, String found) {
        return new IOException("holdfast.agent.state-directory " + directory + " was written by an incompatible version"
                + " of Holdfast (expected format " + FORMAT + ", found " + found + ") and has not been modified. Run"
                + " that version, or stop this node's PostgreSQL server or instances and move the directory aside."
                + " That discards the node's fencing state, so also move its PostgreSQL data directory aside unless"
                + " the node is the current primary");
    }
}
