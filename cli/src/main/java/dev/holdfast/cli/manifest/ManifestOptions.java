package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.session.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The options that name manifest files and complete them. */
final class ManifestOptions {

    private static final Pattern MANIFEST_FILE = Pattern.compile("[^.].*\\.(yaml|yml|json)");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    @Option(
            names = {"-f", "--filename"},
            required = true,
            paramLabel = "PATH",
            description = "A manifest file, a directory of *.yaml, *.yml and *.json files, or - for standard input."
                    + " Repeatable.")
    private List<Path> paths = new ArrayList<>();

    @Option(
            names = "--expand-env",
            paramLabel = "PREFIX",
            description = "Replace each value of the form $${PREFIX...} by that environment variable, without a final"
                    + " line break.")
    private @Nullable String variablePrefix;

    /**
     * Reads all manifests, and sorts them so that each kind follows the kinds that it can refer to.
     *
     * @throws CommandException if a file is unreadable or malformed, or a resource is declared twice
     */
    List<Manifest> read(Environment environment) {
        List<List<Manifest>> documents = new ArrayList<>();
        for (Path path : paths) {
            try {
                documents.addAll(read(path, environment.input()));
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        }
        if (documents.isEmpty()) {
            throw CommandException.usage("no manifests found in " + paths);
        }
        List<Manifest> manifests = documents.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Manifest::kind))
                .toList();
        rejectDuplicates(manifests);
        String prefix = variablePrefix;
        return prefix == null
                ? manifests
                : manifests.stream()
                        .map(manifest -> new Manifest(
                                manifest.kind(),
                                manifest.id(),
                                manifest.version(),
                                expand(manifest.spec(), prefix, environment.variables()),
                                manifest.source()))
                        .toList();
    }

    /** Replaces parsed values, so that no character of a secret needs quoting. */
    private static JsonNode expand(JsonNode node, String prefix, Map<String, String> variables) {
        if (node.isObject()) {
            ObjectNode expanded = JsonNodeFactory.instance.objectNode();
            node.forEachEntry((name, value) -> expanded.set(name, expand(value, prefix, variables)));
            return expanded;
        }
        if (node.isArray()) {
            ArrayNode expanded = JsonNodeFactory.instance.arrayNode();
            node.forEach(element -> expanded.add(expand(element, prefix, variables)));
            return expanded;
        }
        Matcher reference = VARIABLE.matcher(node.isString() ? node.asString() : "");
        if (!reference.matches() || !reference.group(1).startsWith(prefix)) {
            return node;
        }
        String value = variables.get(reference.group(1));
        if (value == null) {
            throw CommandException.usage("the environment variable " + reference.group(1) + " is not set");
        }
        // A Secret that was created from a file usually ends with a line break.
        return JsonNodeFactory.instance.stringNode(
                value.endsWith("\n") ? value.substring(0, value.length() - 1) : value);
    }

    static CommandException unreadable(Path path, IOException cause) {
        return new CommandException(
                ExitCode.USAGE,
                "cannot read " + path + (cause instanceof NoSuchFileException ? ": no such file" : ": " + cause),
                cause);
    }

    private static void rejectDuplicates(List<Manifest> manifests) {
        Map<String, Manifest> byName = new HashMap<>();
        for (Manifest manifest : manifests) {
            Manifest earlier = byName.put(manifest.name(), manifest);
            if (earlier != null) {
                throw CommandException.usage(
                        manifest.name() + " is declared twice, in " + earlier.source() + " and " + manifest.source());
            }
        }
    }

    private static List<List<Manifest>> read(Path path, InputStream standardInput) throws IOException {
        if (path.toString().equals("-")) {
            return ManifestParser.parse("stdin", new String(standardInput.readAllBytes(), StandardCharsets.UTF_8));
        }
        List<List<Manifest>> documents = new ArrayList<>();
        for (Path file : Files.isDirectory(path) ? manifestFiles(path) : List.of(path)) {
            documents.addAll(ManifestParser.parse(file.toString(), Files.readString(file)));
        }
        return documents;
    }

    private static List<Path> manifestFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> MANIFEST_FILE
                            .matcher(String.valueOf(file.getFileName()))
                            .matches())
                    .sorted()
                    .toList();
        }
    }
}
