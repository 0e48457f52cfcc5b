package dev.holdfast.agent.command;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.json.DocumentRewriter;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores the agent record in a JSON file. */
public final class AgentRecordFile implements AgentRecordStore {

    private static final Logger log = LoggerFactory.getLogger(AgentRecordFile.class);
    private static final JsonMapper JSON = HoldfastJson.tolerantMapper();
    private static final DocumentRewriter REWRITER = new DocumentRewriter(JSON);

    private final Path file;
    private final AgentRecord empty;

    /** The content of the file. It is cached, so that damage to the file cannot make a later fence fail. */
    private volatile String stored;

    /**
     * Creates the state directory if necessary. The file is not read until {@link #load}.
     *
     * @throws IOException if the directory cannot be created
     */
    public AgentRecordFile(Path directory, ClusterId cluster, NodeId node) throws IOException {
        Files.createDirectories(directory);
        this.file = directory.resolve("agent-record.json");
        this.empty = AgentRecord.empty(cluster, node);
        this.stored = JSON.writeValueAsString(empty);
    }

    /**
     * Returns the stored record, or an empty one if the file does not exist.
     *
     * @throws IOException if the file cannot be read or parsed, or belongs to another node. Treating it as absent would
     *     lose the accepted epoch
     */
    @Override
    public AgentRecord load() throws IOException {
        if (!FileTree.exists(file)) {
            return empty;
        }
        try {
            String json =
                    withoutUnknownCommand(JSON.readTree(Files.readString(file))).toString();
            AgentRecord found = JSON.readValue(json, AgentRecord.class);
            if (!found.cluster().equals(empty.cluster()) || !found.node().equals(empty.node())) {
                throw new IOException(file + " belongs to node " + found.node() + " of cluster " + found.cluster()
                        + "; check holdfast.agent.state-directory");
            }
            stored = json;
            return found;
        } catch (JacksonException e) {
            throw new IOException("Cannot parse " + file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void save(AgentRecord record) throws IOException {
        String json = encode(stored, record);
        DurableFile.write(file, json);
        stored = json;
    }

    /** Returns the new content of the file. It keeps the fields that only a later version knows. */
    static String encode(String stored, AgentRecord record) {
        return REWRITER.rewrite(stored, record, AgentRecord.class);
    }

    /**
     * Forgets a last command of a later version, which must be neither resumed in part nor reported as done. The
     * fencing token and the role remain, and the control plane repeats what it still needs.
     */
    private JsonNode withoutUnknownCommand(JsonNode record) {
        if (record instanceof ObjectNode fields && fields.path("last").has("command")) {
            try {
                JSON.readerFor(AgentCommand.class)
                        .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .readValue(fields.at("/last/command"));
            } catch (DatabindException e) {
                log.warn(
                        "Ignoring the last command in {}, which this version does not support: {}",
                        file,
                        e.getOriginalMessage());
                fields.remove("last");
            }
        }
        return record;
    }
}
