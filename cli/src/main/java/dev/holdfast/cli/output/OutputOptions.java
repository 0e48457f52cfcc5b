package dev.holdfast.cli.output;

import java.util.Iterator;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The option that selects the output format. */
public final class OutputOptions {

    private enum Format {
        TABLE,
        JSON,
        YAML
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            completionCandidates = FormatNames.class,
            description = "Output format: table (default), json or yaml.")
    private Format format = Format.TABLE;

    /** Returns whether the output is for people, not for programs. */
    public boolean isTable() {
        return format == Format.TABLE;
    }

    /** Prints the document as JSON or YAML, or else the text. */
    public void print(Terminal terminal, JsonNode document, Supplier<String> text) {
        switch (format) {
            case TABLE -> terminal.print(text.get());
            case JSON -> terminal.printDocument(Json.indented(document));
            case YAML -> terminal.printDocument(Yaml.write(document));
        }
    }

    /** Prints one document of a stream: a line of JSON, a YAML document with a start marker, or else the text. */
    public void printNext(Terminal terminal, JsonNode document, Supplier<String> text) {
        switch (format) {
            case TABLE -> terminal.print(text.get());
            case JSON -> terminal.printDocument(Json.compact(document));
            case YAML -> terminal.printDocument("---\n" + Yaml.write(document));
        }
    }

    static final class FormatNames implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return Stream.of(Format.values())
                    .map(format -> format.name().toLowerCase(Locale.ROOT))
                    .iterator();
        }
    }
}
