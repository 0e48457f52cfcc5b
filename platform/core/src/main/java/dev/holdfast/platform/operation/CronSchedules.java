package dev.holdfast.platform.operation;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.springframework.scheduling.support.CronExpression;

/** Parses the schedules that users declare. */
public final class CronSchedules {

    private static final int STANDARD_FIELDS = 5;

    private CronSchedules() {}

    /**
     * Parses five crontab fields, six fields that start with the second, or a macro such as {@code @daily}.
     *
     * @throws IllegalArgumentException with a message that follows the name of the field
     */
    public static CronExpression parse(String text) {
        boolean standard = text.strip().split("\\s+", -1).length == STANDARD_FIELDS;
        String expression = (standard ? "0 " : "") + text.strip();
        CronExpression cron;
        try {
            cron = CronExpression.parse(expression);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "must be a cron expression such as \"0 1 * * 0\" (got \"" + text + "\")", e);
        }
        // crontab runs when either day field matches, and Spring only when both do.
        String[] fields = expression.split("\\s+", -1);
        if (fields.length > STANDARD_FIELDS && !fields[3].matches("[*?]") && !fields[5].matches("[*?]")) {
            throw new IllegalArgumentException(
                    "must not restrict both the day of the month and the day of the week (got \"" + text + "\")");
        }
        if (cron.next(Instant.EPOCH.atZone(ZoneOffset.UTC)) == null) {
            throw new IllegalArgumentException("must match a date that exists (got \"" + text + "\")");
        }
        return cron;
    }

    /**
     * Parses an IANA time zone.
     *
     * @throws IllegalArgumentException with a message that follows the name of the field
     */
    public static ZoneId parseZone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "must be a time zone such as \"Europe/Berlin\" (got \"" + name + "\")", e);
        }
    }
}
