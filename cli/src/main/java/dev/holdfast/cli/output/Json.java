package dev.holdfast.cli.output;

import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes JSON as trees. Binding to classes would slow the start, and drop fields of newer servers. */
public final class Json {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    /** The API sends a duration in this form if it is not a whole number of milliseconds. */
    private static final Pattern ISO_DURATION = Pattern.compile("PT(\\d{1,9}H)?(\\d\\d?M)?\\d\\d?\\.\\d{1,9}S");

    /** The API sends a duration in this form if it is not a whole number of seconds. */
    private static final Pattern MILLISECONDS = Pattern.compile("\\d{4,15}ms");

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /**
     * Parses a document. Empty text gives a missing node.
     *
     * @throws JacksonException if the text is not JSON
     */
    public static JsonNode parse(String text) {
        return MAPPER.readTree(text);
    }

    /** Returns the document on one line. */
    public static String compact(JsonNode document) {
        return MAPPER.writeValueAsString(document);
    }

    static String indented(JsonNode document) {
        Separators separators = Separators.createDefaultInstance()
                .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        return MAPPER.writer()
                .with(new DefaultPrettyPrinter(separators).withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE))
                .writeValueAsString(document);
    }

    /**
     * Returns a field as text: empty if it is absent, and separated by commas if it is an array or an object.
     * Durations with fractions of a second are formatted for reading, and can no longer be parsed.
     *
     * @param path field names separated by slashes, such as {@code primary/phase}
     */
    public static String text(JsonNode document, String path) {
        return text(document.at("/" + path));
    }

    static String text(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(Json::text).collect(Collectors.joining(", "));
        }
        if (value.isObject()) {
            return value.propertyStream()
                    .map(field -> field.getKey() + "=" + text(field.getValue()))
                    .collect(Collectors.joining(", "));
        }
        String text = value.asString("");
        if (MILLISECONDS.matcher(text).matches()) {
            return Durations.format(Duration.ofMillis(Long.parseLong(text.replace("ms", ""))));
        }
        return ISO_DURATION.matcher(text).matches() ? Durations.format(Duration.parse(text)) : text;
    }
}
