package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the body of a request from a YAML or JSON file, with the same syntax rules as manifests. */
public final class RequestFile {

    private RequestFile() {}

    /**
     * Returns the only document in the file.
     *
     * @param path {@code -} for standard input
     * @throws CommandException if the file is unreadable or malformed, or does not contain exactly one object
     */
    public static ObjectNode read(Path path, InputStream standardInput) {
        boolean piped = path.toString().equals("-");
        String source = piped ? "stdin" : path.toString();
        try {
            String content =
                    piped ? new String(standardInput.readAllBytes(), StandardCharsets.UTF_8) : Files.readString(path);
            List<JsonNode> documents = ManifestParser.parse(source, content, (document, _) -> document);
            if (documents.size() != 1 || !documents.getFirst().isObject()) {
                throw CommandException.usage(source + " must contain exactly one YAML or JSON object");
            }
            return documents.getFirst().asObject();
        } catch (IOException e) {
            throw ManifestOptions.unreadable(path, e);
        }
    }
}
