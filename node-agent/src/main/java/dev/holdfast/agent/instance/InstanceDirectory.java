package dev.holdfast.agent.instance;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.process.OutputFile;
import dev.holdfast.agent.process.ProcessGroup;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The persistent state of an instance. Each file records one fact, and is written before that fact takes effect. The
 * agent rediscovers all other state after a restart.
 */
final class InstanceDirectory {

    private static final JsonMapper JSON = HoldfastJson.writingSecrets(HoldfastJson.tolerantMapper(), Secret::reveal);

    private final Path directory;

    /** The name of the directory is the ID of the instance. */
    InstanceDirectory(Path directory) {
        this.directory = directory;
    }

    /** One start of the instance. The first has {@code number} 1. */
    record StartRecord(int number, Instant at, ProcessGroup processes) {}

    NodeId id() {
        return new NodeId(String.valueOf(directory.getFileName()));
    }

    /** Returns the spec, or empty if the instance was terminated before a spec arrived. */
    Optional<InstanceSpec> spec() throws IOException {
        return read("spec.json", InstanceSpec.class);
    }

    void save(InstanceSpec spec) throws IOException {
        DurableFile.createDirectory(directory);
        DurableFile.write(directory.resolve("spec.json"), JSON.writeValueAsString(spec));
    }

    Optional<StartRecord> lastStart() throws IOException {
        return read("start.json", StartRecord.class);
    }

    void save(StartRecord start) throws IOException {
        DurableFile.write(directory.resolve("start.json"), JSON.writeValueAsString(start));
    }

    /** Returns when termination was requested, or empty if it was not. */
    Optional<Instant> terminationRequestedAt() throws IOException {
        try {
            return Optional.of(Files.getLastModifiedTime(terminationMarker()).toInstant());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Records the termination in an empty file, which works even if the instance has filled the disk. */
    void markTerminated() throws IOException {
        DurableFile.createDirectory(directory);
        DurableFile.write(terminationMarker(), "");
    }

    private Path terminationMarker() {
        return directory.resolve("ended");
    }

    /** Returns the writable working directory of its processes. */
    Path homeDirectory() {
        return directory.resolve("home");
    }

    /** Returns the file that receives the output of its processes. */
    Path outputFile() {
        return directory.resolve("output.log");
    }

    List<String> lastLines(int maxLines) throws IOException {
        return Files.exists(outputFile()) ? new OutputFile(outputFile()).lastLines(maxLines) : List.of();
    }

    /** Deletes the directory, spec first, so that a partial deletion is never mistaken for an active instance. */
    void delete() throws IOException {
        DurableFile.delete(directory.resolve("spec.json"));
        FileTree.delete(directory);
    }

    private <T> Optional<T> read(String name, Class<T> type) throws IOException {
        Path file = directory.resolve(name);
        try {
            return Optional.of(JSON.readValue(Files.readString(file), type));
        } catch (NoSuchFileException e) {
            return Optional.empty(); // Files.exists is also false if the file cannot be accessed.
        } catch (JacksonException e) {
            throw new IOException("Cannot parse " + file + ": " + e.getMessage(), e);
        }
    }
}
