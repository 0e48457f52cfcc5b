package dev.holdfast.agent.lease;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Reads the time since boot from {@code /proc/uptime}. This clock advances during suspend, cannot be set, and is the
 * same for all processes, so a reading remains valid for the next agent process and for a shell script.
 */
public final class BootClock {

    private static final Path UPTIME = Path.of("/proc/uptime");

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** Returns the time since boot, with a resolution of 10 ms. */
    public Duration now() {
        try {
            String uptime = Files.readString(UPTIME);
            BigDecimal seconds = new BigDecimal(uptime.substring(0, uptime.indexOf(' ')));
            return Duration.ofMillis(seconds.movePointRight(3).longValue());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + UPTIME, e);
        }
    }

    /** Returns an ID that changes with each boot. */
    public String bootId() {
        try {
            return Files.readString(BOOT_ID).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + BOOT_ID, e);
        }
    }
}
