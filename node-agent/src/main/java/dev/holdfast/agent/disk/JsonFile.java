package dev.holdfast.agent.disk;

import dev.holdfast.api.json.DocumentRewriter;
import dev.holdfast.api.json.HoldfastJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A durable JSON document that an agent of a later version may have written. */
public record JsonFile<T>(Path path, Class<T> type) {

    private static final JsonMapper JSON = HoldfastJson.tolerantMapper();
    private static final DocumentRewriter REWRITER = new DocumentRewriter(JSON);

    /**
     * Returns the document, or empty if the file does not exist.
     *
     * @throws IOException if the file cannot be read or parsed
     */
    public Optional<T> read() throws IOException {
        try {
            return DurableFile.readIfExists(path).map(json -> JSON.readValue(json, type));
        } catch (JacksonException e) {
            throw unparsable(e);
        }
    }

    /**
     * Replaces the document atomically, and keeps its unknown fields.
     *
     * @throws IOException if the file cannot be written, or its current content cannot be read or parsed
     */
    public void write(T document) throws IOException {
        try {
            DurableFile.write(
                    path,
                    DurableFile.readIfExists(path)
                            .map(stored -> REWRITER.rewrite(stored, document, type))
                            .orElseGet(() -> JSON.writeValueAsString(document)));
        } catch (JacksonException e) {
            throw unparsable(e);
        }
    }

    private IOException unparsable(JacksonException e) {
        return new IOException("Cannot parse " + path + ": " + e.getMessage(), e);
    }
}
