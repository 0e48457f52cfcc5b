package dev.holdfast.quickstart.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Formats the last lines of a process's log for an error message. */
public final class LogTail {

    private static final int MAX_LINES = 12;

    private static final int MAX_BYTES = 64 * 1024;

    private static final int MAX_LINE_LENGTH = 400;

    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at \\S+\\(.*|\\.\\.\\. \\d+ .*)");

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private LogTail() {}

    /** Returns the log's path and its last lines, without stack frames. Never throws: it explains another failure. */
    public static String of(Path log) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            file.seek(Math.max(0, file.length() - MAX_BYTES));
            byte[] end = new byte[(int) (file.length() - file.getFilePointer())];
            file.readFully(end);
            List<String> lines = new String(end, StandardCharsets.UTF_8)
                    .lines()
                    .filter(STACK_FRAME.asMatchPredicate().negate())
                    .toList();
            String shown = lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()).stream()
                    .map(LogTail::format)
                    .map(line -> "    "
                            + (line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + " …" : line))
                    .collect(Collectors.joining("\n"));
            return "Last lines of " + log + ":\n" + shown;
        } catch (IOException e) {
            return "Cannot read " + log + ": " + e.getMessage();
        }
    }

    /** Reduces a JSON log line to its level, message and error. Other lines are returned unchanged. */
    private static String format(String line) {
        if (!line.startsWith("{")) {
            return line;
        }
        try {
            JsonNode event = JSON.readTree(line);
            String error = event.path("error").path("message").asString("");
            return event.path("log").path("level").asString("") + " "
                    + event.path("message").asString(line) + (error.isEmpty() ? "" : ": " + error);
        } catch (JacksonException e) {
            return line; // The line is truncated.
        }
    }
}
