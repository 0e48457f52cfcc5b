package dev.holdfast.cli.output;

import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/** Writes YAML. Separate from {@link Json}, so that other output does not load the YAML library. */
public final class Yaml {

    private static final YAMLMapper MAPPER = new YAMLMapper(YAMLFactory.builder()
            .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
            .enable(YAMLWriteFeature.MINIMIZE_QUOTES, YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
            .stringQuotingChecker(new NumberQuotingChecker())
            .build());

    private Yaml() {}

    /** Returns the document without a start marker or a final line break. */
    public static String write(JsonNode document) {
        String text = MAPPER.writeValueAsString(document);
        return text.substring(0, text.length() - 1);
    }

    /** Also quotes strings that a parser could read as a number or a time, such as {@code 1e3} and {@code 0770}. */
    private static final class NumberQuotingChecker extends StringQuotingChecker.Default {

        private static final Pattern NUMERIC = Pattern.compile("[-+.0-9].*", Pattern.DOTALL);

        private static final Pattern DURATION = Pattern.compile("\\d+(ms|s|m|h|d)");

        @Override
        public boolean needToQuoteValue(String value) {
            return super.needToQuoteValue(value)
                    || (NUMERIC.matcher(value).matches()
                            && !DURATION.matcher(value).matches());
        }
    }
}
