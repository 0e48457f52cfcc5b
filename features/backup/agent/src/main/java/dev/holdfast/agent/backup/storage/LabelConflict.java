package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.disk.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * pgBackRest's refusal of a backup whose label would not sort after all others. A label is the local time of the database
 * server, so one from a clock that was ahead, or from another time zone, blocks backups until that time has come.
 *
 * <p>The backup succeeds in a time zone that is far enough ahead. That changes only its label: the dates in its manifest
 * are Unix times, and the labels remain in the order of the backups, on which pgBackRest relies.
 *
 * @param rejected the label that the backup would have had
 * @param latest the highest label in the repository
 */
record LabelConflict(String rejected, String latest) {

    private static final String LABEL = "(\\d{8}-\\d{6}F(?:_\\d{8}-\\d{6}[DI])?)";
    private static final Pattern ERROR =
            Pattern.compile("new backup label '" + LABEL + "' is not later than latest backup label '" + LABEL);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int TIME_LENGTH = 15;

    /** Returns the conflict that an error of pgBackRest describes, if any. */
    static Optional<LabelConflict> parse(String error) {
        Matcher labels = ERROR.matcher(error);
        return labels.find() ? Optional.of(new LabelConflict(labels.group(1), labels.group(2))) : Optional.empty();
    }

    /** Returns whether only a full backup can sort last, because the label of another starts with that of its base. */
    boolean needsFullBackup() {
        return !rejected.contains("_") || !latest.regionMatches(0, rejected, 0, TIME_LENGTH);
    }

    /**
     * Returns the UTC offset with which the next attempt gets a label just after the latest.
     *
     * @param used the offset of the rejected attempt; empty if that ran in the host's time zone
     */
    Duration nextOffset(Optional<Duration> used, Instant now) {
        Instant serverTime = used.map(lastTimeOf(rejected)::minus).orElse(now);
        Instant blocking =
                needsFullBackup() ? TIME.parse(latest.substring(0, TIME_LENGTH), Instant::from) : lastTimeOf(latest);
        return Duration.ofSeconds(Duration.between(serverTime, blocking).toSeconds() + 2);
    }

    private static Instant lastTimeOf(String label) {
        return TIME.parse(label.substring(label.length() - 1 - TIME_LENGTH, label.length() - 1), Instant::from);
    }

    /** Writes a time zone with a fixed offset (RFC 8536, version 1). In {@code TZ} itself, the limit is 24 hours. */
    static void writeTimeZone(Path file, Duration offset) throws IOException {
        byte[] name = "LBL\0".getBytes(StandardCharsets.US_ASCII);
        ByteBuffer zone = ByteBuffer.allocate(54)
                .put("TZif".getBytes(StandardCharsets.US_ASCII))
                // The version, the reserved bytes, and the counts of indicators, leap seconds and transitions are zero.
                .position(36)
                .putInt(1)
                .putInt(name.length)
                .putInt(Math.clamp(offset.toSeconds(), -Integer.MAX_VALUE, Integer.MAX_VALUE))
                // No daylight saving time, and the first name.
                .putShort((short) 0)
                .put(name);
        DurableFile.write(file, "");
        DurableFile.replaceContent(file, zone.array());
    }
}
