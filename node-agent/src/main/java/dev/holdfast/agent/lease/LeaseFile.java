package dev.holdfast.agent.lease;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;

/**
 * Stores the expiry of the primary lease for the watchdog and the next agent process, as a boot ID and centiseconds
 * since boot. The file need not survive a reboot, so it is not synced.
 */
record LeaseFile(Path file) {

    private static final int MILLIS_PER_CENTISECOND = 10;

    Path path() {
        return file;
    }

    /** Replaces the file atomically. */
    void write(String bootId, Duration expiry) throws IOException {
        Path tempFile = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(tempFile, bootId + " " + expiry.toMillis() / MILLIS_PER_CENTISECOND + "\n");
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the expiry, or empty if there is no lease for this boot. */
    Optional<Duration> read(String bootId) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String[] fields = Files.readString(file).strip().split(" ", -1);
        try {
            return fields.length == 2 && fields[0].equals(bootId)
                    ? Optional.of(Duration.ofMillis(Long.parseLong(fields[1]) * MILLIS_PER_CENTISECOND))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty(); // A malformed file means that there is no lease.
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
