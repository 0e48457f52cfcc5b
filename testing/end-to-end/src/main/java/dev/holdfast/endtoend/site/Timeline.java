package dev.holdfast.endtoend.site;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Merges the logs of Holdfast, etcd and PostgreSQL, whose processes share one clock and log in UTC. */
final class Timeline {

    private static final Pattern JSON_LINE =
            Pattern.compile("\"(?:@timestamp|ts)\":\"([^\"]+)\".*?\"(?:message|msg)\":\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final Pattern POSTGRES_LINE = Pattern.compile("^(\\S+ \\S+) (?:UTC|GMT) \\[\\d+] (.*)");

    private record Entry(Instant at, String process, String message) {}

    private Timeline() {}

    /**
     * Returns one line for each message in the period, with the milliseconds since its start.
     *
     * @param logs the log files by the name of their process
     */
    static List<String> of(Map<String, Path> logs, Instant from, Duration period) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Map.Entry<String, Path> log : logs.entrySet()) {
            for (String line : Files.readAllLines(log.getValue(), StandardCharsets.ISO_8859_1)) {
                Matcher json = JSON_LINE.matcher(line);
                Matcher postgres = POSTGRES_LINE.matcher(line);
                if (json.find()) {
                    // etcd omits the colon of an offset.
                    String time = json.group(1).replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
                    entries.add(new Entry(OffsetDateTime.parse(time).toInstant(), log.getKey(), json.group(2)));
                } else if (postgres.find()) {
                    Instant at = Instant.parse(postgres.group(1).replace(' ', 'T') + "Z");
                    entries.add(new Entry(at, log.getKey(), postgres.group(2)));
                }
            }
        }
        return entries.stream()
                .filter(entry -> !entry.at().isBefore(from) && entry.at().isBefore(from.plus(period)))
                .sorted(Comparator.comparing(Entry::at))
                .map(entry -> "%6d %-17s %s"
                        .formatted(Duration.between(from, entry.at()).toMillis(), entry.process(), entry.message()))
                .toList();
    }
}
