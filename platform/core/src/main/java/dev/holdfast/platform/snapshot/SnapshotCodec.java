package dev.holdfast.platform.snapshot;

import dev.holdfast.api.ControlPlaneSnapshots;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.store.DecryptionException;
import dev.holdfast.platform.store.EncryptionKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes snapshot files. A file is a JSON object with the fields {@code format}, {@code formatVersion} and
 * {@code state}, compressed with gzip (RFC 1952). The CRC-32 and the length in the gzip trailer detect damage.
 *
 * <p>An encrypted file has {@code encryptedFile}, the ciphertext of such a file, in place of {@code state}.
 */
public final class SnapshotCodec {

    public static final ProblemType INVALID_SNAPSHOT =
            ProblemType.of(422, "invalid-snapshot", "The file is not a usable control-plane snapshot");

    private static final ProblemType STATE_TOO_LARGE =
            ProblemType.of(409, "state-too-large", "The state is too large for a control-plane snapshot");

    private static final String FORMAT = "holdfast-control-plane-snapshot";

    /** Increment this when files of the previous version can no longer be read as they are. */
    private static final int FORMAT_VERSION = 1;

    private static final JsonMapper JSON = HoldfastJson.writingSecrets(HoldfastJson.jsonMapper(), Secret::storedForm);

    private record Envelope(String format, int formatVersion, ControlPlaneSnapshot state) {}

    private record EncryptedEnvelope(String format, int formatVersion, String encryptedFile) {}

    private SnapshotCodec() {}

    /**
     * Returns the content of the file, encrypted with the first key if there is one.
     *
     * @throws ProblemException with {@code state-too-large} if the file would be too large to import
     */
    public static byte[] encode(ControlPlaneSnapshot snapshot, EncryptionKeys keys) {
        byte[] file = compress(new Envelope(FORMAT, FORMAT_VERSION, snapshot));
        if (keys.fingerprints().isEmpty()) {
            return file;
        }
        String ciphertext = keys.encrypt(keys.fingerprints().getFirst(), file);
        return compress(new EncryptedEnvelope(FORMAT, FORMAT_VERSION, ciphertext));
    }

    private static byte[] compress(Object envelope) {
        byte[] json = JSON.writeValueAsBytes(envelope);
        if (json.length > ControlPlaneSnapshots.MAX_BYTES) {
            throw new ProblemException(
                    STATE_TOO_LARGE,
                    "A snapshot must not exceed %d bytes before compression (got %d). Back up the store with pg_dump."
                            .formatted(ControlPlaneSnapshots.MAX_BYTES, json.length));
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(file)) {
            gzip.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    /**
     * Parses the content of a file. Unknown fields are errors, so that no setting of a newer release is dropped.
     *
     * @throws ProblemException with {@link #INVALID_SNAPSHOT} if the file is damaged, foreign or unsupported, or if
     *     its key is missing
     */
    public static ControlPlaneSnapshot decode(byte[] file, EncryptionKeys keys) {
        JsonNode envelope = readEnvelope(file);
        if (envelope.path("encryptedFile").isString()) {
            try {
                envelope =
                        readEnvelope(keys.decrypt(envelope.path("encryptedFile").asString()));
            } catch (DecryptionException e) {
                throw invalid("Cannot decrypt the snapshot: " + e.getMessage() + ".");
            }
        }
        if (!envelope.path("state").isObject()) {
            throw foreignFile("it has no field state");
        }
        try {
            return JSON.treeToValue(envelope.path("state"), ControlPlaneSnapshot.class);
        } catch (JacksonException e) {
            throw invalid("This release cannot read the snapshot: %s. Import it with the release that exported it."
                    .formatted(e.getOriginalMessage()));
        }
    }

    private static JsonNode readEnvelope(byte[] file) {
        JsonNode envelope = parse(decompress(file));
        if (!envelope.path("format").asString("").equals(FORMAT)) {
            throw foreignFile("its field format is not " + FORMAT);
        }
        if (envelope.path("formatVersion").asInt(0) != FORMAT_VERSION) {
            throw invalid("formatVersion must be %d (got %s). Import it with the release that exported it."
                    .formatted(FORMAT_VERSION, envelope.path("formatVersion")));
        }
        return envelope;
    }

    private static byte[] decompress(byte[] file) {
        if (file.length < 2 || file[0] != (byte) 0x1f || file[1] != (byte) 0x8b) {
            throw foreignFile("it is not compressed with gzip");
        }
        try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(file))) {
            byte[] json = gzip.readNBytes(ControlPlaneSnapshots.MAX_BYTES + 1);
            if (json.length > ControlPlaneSnapshots.MAX_BYTES) {
                throw foreignFile("it expands to more than " + ControlPlaneSnapshots.MAX_BYTES + " bytes");
            }
            return json;
        } catch (EOFException e) {
            throw invalid("The file is truncated after " + file.length + " bytes. Use another copy.");
        } catch (IOException e) {
            throw invalid("The file is damaged (" + e.getMessage() + "). Use another copy, and upload it as binary.");
        }
    }

    private static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (JacksonException e) {
            throw foreignFile("it does not contain JSON");
        }
    }

    private static ProblemException foreignFile(String reason) {
        return invalid("The file is not a control-plane snapshot: %s. Send an unmodified export.".formatted(reason));
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(INVALID_SNAPSHOT, detail);
    }
}
