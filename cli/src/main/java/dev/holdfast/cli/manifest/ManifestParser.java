package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLParser;

/** Parses YAML and JSON manifests. The server validates the spec. */
final class ManifestParser {

    private static final List<String> FIELDS = List.of("kind", "id", "version", "spec", "status");

    /** The default limit of 3 million characters is less than the output of {@code get} for a large cluster. */
    private static final LoadSettings UNLIMITED =
            LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();

    /** A label such as {@code version: 1.10} must reach the server with all of its digits. */
    private static final YAMLMapper YAML = YAMLMapper.builder(
                    YAMLFactory.builder().loadSettings(UNLIMITED).build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private ManifestParser() {}

    /**
     * Returns the manifests of each document in a file. A document is a manifest, or has a list of them in {@code items}.
     *
     * @throws CommandException if the file is malformed
     */
    static List<List<Manifest>> parse(String source, String text) {
        return parse(source, text, ManifestParser::toManifests);
    }

    /**
     * Converts each document in a file.
     *
     * @param convert receives a document, and its file and line
     * @throws CommandException if the file is malformed
     */
    static <T> List<T> parse(String source, String text, BiFunction<JsonNode, String, T> convert) {
        try (JsonParser parser = YAML.createParser(text)) {
            rejectAliases(source, text);
            List<T> documents = new ArrayList<>();
            while (parser.nextToken() != null) {
                String location = source + ":" + parser.currentTokenLocation().getLineNr();
                JsonNode document = YAML.readTree(parser);
                // An empty document, such as the one after a final separator.
                boolean empty = document.isNull()
                        || (document.isString() && document.asString().isEmpty());
                if (!empty) {
                    documents.add(convert.apply(document, location));
                }
            }
            return documents;
        } catch (JacksonException e) {
            throw new CommandException(ExitCode.USAGE, source + describe(e), e);
        }
    }

    /** Jackson would read {@code *name} as the string "name". The API rejects aliases too. */
    private static void rejectAliases(String source, String text) {
        try (YAMLParser parser = (YAMLParser) YAML.createParser(text)) {
            while (parser.nextToken() != null) {
                if (parser.isCurrentAlias()) {
                    throw CommandException.usage(
                            source + ":" + parser.currentTokenLocation().getLineNr()
                                    + ": YAML aliases are not supported; repeat the value instead");
                }
            }
        }
    }

    /** Omits the parser's excerpt of the file, which may contain a secret. */
    private static String describe(JacksonException error) {
        if (error.getCause() instanceof MarkedYamlEngineException syntax) {
            return syntax.getProblemMark()
                            .map(mark -> ":" + (mark.getLine() + 1))
                            .orElse("") + ": " + syntax.getProblem();
        }
        return (error.getLocation() == null ? "" : ":" + error.getLocation().getLineNr()) + ": "
                + error.getOriginalMessage();
    }

    private static List<Manifest> toManifests(JsonNode document, String location) {
        JsonNode items = document.path("items");
        if (!items.isArray() || document.size() > 1) {
            return List.of(toManifest(document, location));
        }
        return IntStream.range(0, items.size())
                .mapToObj(index -> toManifest(items.get(index), location + " items[" + index + "]"))
                .toList();
    }

    private static Manifest toManifest(JsonNode document, String location) {
        String name = Json.text(document, "kind");
        ResourceKind kind = ResourceKind.find(name)
                .filter(found -> found.type() == ResourceKind.Type.DECLARED)
                .orElseThrow(() -> CommandException.usage(
                        location + ": `kind` must be one of " + declaredKinds() + " (got \"" + name + "\")"));
        String id = Json.text(document, "id");
        if (id.isEmpty()) {
            throw CommandException.usage(location + ": `id` is required");
        }
        for (String field : document.propertyNames()) {
            if (!FIELDS.contains(field)) {
                throw CommandException.usage(location + ": unknown field `" + field + "`; settings belong in `spec`");
            }
        }
        if (!document.path("spec").isObject()) {
            throw CommandException.usage(location + ": `spec` must be an object; use `spec: {}` for the defaults");
        }
        JsonNode version = document.path("version");
        if (!version.isMissingNode() && !version.canConvertToLong()) {
            throw CommandException.usage(location + ": `version` must be the number that `get` printed, or absent");
        }
        return new Manifest(kind, id, version.asOptional().map(JsonNode::asLong), document.path("spec"), location);
    }

    private static String declaredKinds() {
        return Stream.of(ResourceKind.values())
                .filter(kind -> kind.type() == ResourceKind.Type.DECLARED)
                .map(ResourceKind::manifestName)
                .collect(Collectors.joining(", "));
    }
}
