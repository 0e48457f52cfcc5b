package dev.holdfast.region.journal;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for journal streaming.
 *
 * @param heartbeat how often an idle stream sends a heartbeat
 * @param maxStreams maximum number of concurrent streams per replica
 * @param maxStreamDuration maximum lifetime of a stream, after which the client reconnects and resumes
 */
@ConfigurationProperties("holdfast.region.journal")
public record JournalSettings(
        @DefaultValue("15s") Duration heartbeat,
        @DefaultValue("100") int maxStreams,
        @DefaultValue("1h") Duration maxStreamDuration) {

    public JournalSettings {
        if (!heartbeat.isPositive() || !maxStreamDuration.isPositive()) {
            throw new IllegalArgumentException(
                    "holdfast.region.journal.heartbeat and max-stream-duration must be positive (got " + heartbeat
                            + " and " + maxStreamDuration + ")");
        }
        if (maxStreams < 1) {
            throw new IllegalArgumentException(
                    "holdfast.region.journal.max-streams must be at least 1 (got " + maxStreams + ")");
        }
    }
}
