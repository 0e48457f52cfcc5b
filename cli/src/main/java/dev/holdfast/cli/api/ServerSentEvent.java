package dev.holdfast.cli.api;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.Optional;
import java.util.StringJoiner;

/** One event of a {@code text/event-stream} (HTML Living Standard, section 9.2). An absent field is empty. */
public record ServerSentEvent(String id, String name, String data) {

    /** Returns the next event, or empty at the end of the stream. An incomplete last event is discarded. */
    static Optional<ServerSentEvent> read(BufferedReader lines) throws IOException {
        String id = "";
        String name = "";
        StringJoiner data = new StringJoiner("\n");
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.isEmpty()) {
                return Optional.of(new ServerSentEvent(id, name, data.toString()));
            }
            String[] field = line.split(": ?", 2);
            String value = field.length == 2 ? field[1] : "";
            switch (field[0]) {
                case "id" -> id = value;
                case "event" -> name = value;
                case "data" -> data.add(value);
                default -> {} // A comment, or the reconnection time.
            }
        }
        return Optional.empty();
    }
}
