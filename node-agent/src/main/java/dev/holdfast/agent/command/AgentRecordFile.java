package dev.holdfast.agent.command;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Stores the agent record in a JSON file. */
public final class AgentRecordFile implements AgentRecordStore {

    private static final JsonMapper JSON = HoldfastJson.tolerantMapper();

    private final Path file;
    private final AgentRecord empty;

    public AgentRecordFile(Path directory, ClusterId cluster, NodeId node) throws IOException {
        Files.createDirectories(directory);
        this.file = directory.resolve("agent-record.json");
        this.empty = AgentRecord.empty(cluster, node);
    }

    /** Fails on an unreadable or foreign record, because treating it as absent would lose the accepted epoch. */
    @Override
    public AgentRecord load() throws IOException {
        if (!Files.exists(file)) {
            return empty;
        }
        try {
            AgentRecord found = JSON.readValue(Files.readString(file), AgentRecord.class);
            if (!found.cluster().equals(empty.cluster()) || !found.node().equals(empty.node())) {
                throw new IOException(file + " belongs to node " + found.node() + " of cluster " + found.cluster()
                        + "; check holdfast.agent.state-directory");
            }
            return found;
        } catch (JacksonException e) {
            throw new IOException("Cannot parse " + file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void save(AgentRecord record) throws IOException {
        DurableFile.write(file, JSON.writeValueAsString(record));
    }
}
