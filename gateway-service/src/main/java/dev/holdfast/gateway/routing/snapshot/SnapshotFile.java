package dev.holdfast.gateway.routing.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.holdfast.api.feed.ClusterRouting;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.id.ClusterId;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the last known good routing state in a file that is replaced atomically and readable only by its owner. The
 * secrets of routes are encrypted (ADR 57). One thread at a time may read or write.
 */
public final class SnapshotFile {

    private static final Logger log = LoggerFactory.getLogger(SnapshotFile.class);

    /** Incremented for every change that older gateways cannot read. */
    private static final int FORMAT = 2;

    private static final Set<StandardOpenOption> NEW_FILE =
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    /** Output is streamed, because an array of several megabytes would stall requests during garbage collection. */
    private static final int BUFFER_SIZE = 64 * 1024;

    private final Path file;
    private final JsonMapper json = HoldfastJson.tolerantMapper();
    private final ObjectWriter writer;
    private final Supplier<Optional<String>> token;
    private volatile SnapshotCipher cipher;

    /**
     * The content of the file.
     *
     * @param writtenAt the write time according to the clock of the gateway
     */
    @JsonPropertyOrder("format")
    public record Snapshot(int format, Instant writtenAt, RoutingState state) {

        public Snapshot {
            Objects.requireNonNull(writtenAt, "writtenAt");
            Objects.requireNonNull(state, "state");
        }
    }

    /** @param token supplies the current token of the gateway, from which the encryption key is derived */
    public SnapshotFile(Path file, Supplier<Optional<String>> token) {
        this.token = token;
        this.cipher = new SnapshotCipher(token.get());
        this.file = file.toAbsolutePath();
        this.writer = HoldfastJson.writingSecrets(json, secret -> cipher.encrypt(secret))
                .writer()
                .without(StreamWriteFeature.AUTO_CLOSE_TARGET);
    }

    /**
     * Returns empty if the file is missing or unusable. A file with invalid content is renamed with the suffix
     * {@code .unusable}.
     *
     * @throws IllegalStateException if the file has another format; the file is left unchanged
     */
    public Optional<Snapshot> read() {
        try {
            byte[] content = Files.readAllBytes(file);
            requireFormat(content);
            @Nullable Snapshot snapshot = json.readValue(content, Snapshot.class);
            if (snapshot == null) {
                quarantine("is empty");
                return Optional.empty();
            }
            return Optional.of(new Snapshot(snapshot.format(), snapshot.writtenAt(), decrypt(snapshot.state())));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (JacksonException e) {
            quarantine("cannot be parsed: " + e.getOriginalMessage());
            return Optional.empty();
        } catch (IOException e) {
            log.error("Cannot read snapshot {}; starting without a snapshot", file, e);
            return Optional.empty();
        }
    }

    /** Reads only the first field, which is the format, because the other fields of another format may be unknown. */
    private void requireFormat(byte[] content) {
        try (JsonParser parser = json.createParser(content)) {
            boolean declared = parser.nextToken() == JsonToken.START_OBJECT && "format".equals(parser.nextName());
            int format = declared ? parser.nextIntValue(FORMAT) : FORMAT;
            if (format != FORMAT) {
                throw new IllegalStateException("Snapshot " + file + " has format " + format
                        + ", but this gateway requires format " + FORMAT + ". The file is unchanged. Delete it or set"
                        + " holdfast.gateway.snapshot-file to another path; the gateway then loads its routes from"
                        + " the control services.");
            }
        }
    }

    private RoutingState decrypt(RoutingState stored) {
        Map<ClusterId, FeedCluster> clusters = new HashMap<>(stored.clusters());
        clusters.replaceAll((id, cluster) -> {
            ClusterRouting routing = SecretFields.map(cluster.routing(), cipher::decrypt);
            if (SecretFields.of(routing, Optional.empty()).stream()
                    .anyMatch(field -> field.secret().isMask())) {
                log.error(
                        "Cannot decrypt the secrets of cluster {} in snapshot {} with the current token; the routes that need them fail until a control service responds",
                        id,
                        file);
            }
            return cluster.withRouting(routing);
        });
        return stored.withClusters(clusters);
    }

    /** Returns whether the token was rotated after the last write, so that a restart could not decrypt the file. */
    boolean hasOutdatedKey() {
        return !cipher.uses(token.get());
    }

    private void quarantine(String reason) {
        Path quarantined = file.resolveSibling(file.getFileName() + ".unusable");
        try {
            Files.move(file, quarantined, StandardCopyOption.REPLACE_EXISTING);
            log.error("Snapshot {} {}; moved it to {} and starting without a snapshot", file, reason, quarantined);
        } catch (IOException e) {
            log.error("Snapshot {} {} and cannot be moved; starting without a snapshot", file, reason, e);
        }
    }

    private FileAttribute<?>[] ownerOnlyPermissions() {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE))
                }
                : new FileAttribute<?>[0];
    }

    /**
     * Replaces the file atomically. After a failure, it has either the old or the new content.
     *
     * @throws IOException if the directory cannot be created, or the temporary file cannot be created, flushed or
     *     renamed
     * @throws JacksonException if writing the content fails, as on a full disk
     */
    public void write(RoutingState state, Instant now) throws IOException {
        if (hasOutdatedKey()) {
            cipher = new SnapshotCipher(token.get());
        }
        Path parent = file.getParent();
        Files.createDirectories(parent);
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        try (FileChannel channel = FileChannel.open(temporary, NEW_FILE, ownerOnlyPermissions());
                OutputStream content = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_SIZE)) {
            writer.writeValue(content, new Snapshot(FORMAT, now, state));
            content.flush();
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        try (FileChannel directory = FileChannel.open(parent, StandardOpenOption.READ)) {
            directory.force(true);
        }
    }
}
