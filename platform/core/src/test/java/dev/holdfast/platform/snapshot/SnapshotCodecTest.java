package dev.holdfast.platform.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.ControlPlaneSnapshots;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.EncryptionKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class SnapshotCodecTest {

    /** Files that users have stored must stay readable, so do not edit this document. */
    private static final String VERSION_1 = """
            {"format": "holdfast-control-plane-snapshot", "formatVersion": 1, "state": {
              "revision": 7, "exportedAt": "2026-01-02T03:04:05Z",
              "regions": [{"id": "eu", "displayName": "EU", "zones": ["a"], "labels": {}, "version": 1}],
              "clusters": [], "nodes": [], "routingControls": [], "primaries": {"db": "db-1"},
              "pauses": {"db": {"by": "ada", "reason": "upgrade", "since": "2026-01-01T00:00:00Z"}},
              "globalPause": {"by": "ada", "reason": "upgrade", "since": "2026-01-01T00:00:00Z"},
              "resources": [{"id": {"kind": "note", "key": "a"}, "cluster": "db", "region": "eu",
                "parent": {"kind": "folder", "key": "b"}, "document": {"text": "hello"}, "version": 5}]}}""";

    @Test
    void readsVersion1() throws IOException {
        ControlPlaneSnapshot snapshot = SnapshotCodec.decode(gzip(VERSION_1), EncryptionKeys.NONE);

        assertThat(snapshot.revision()).isEqualTo(new Revision(7));
        assertThat(snapshot.primaries()).containsEntry(new ClusterId("db"), new NodeId("db-1"));
        assertThat(snapshot.resources().getFirst().document().path("text").asString())
                .isEqualTo("hello");
        assertThat(SnapshotCodec.decode(SnapshotCodec.encode(snapshot, EncryptionKeys.NONE), EncryptionKeys.NONE))
                .isEqualTo(snapshot);
    }

    @Test
    void encryptsWithTheFirstKeyAndDecryptsWithAny() throws IOException {
        EncryptionKeys old = new EncryptionKeys(List.of("a".repeat(32)));
        EncryptionKeys both = new EncryptionKeys(List.of("b".repeat(32), "a".repeat(32)));
        ControlPlaneSnapshot snapshot = SnapshotCodec.decode(gzip(VERSION_1), both);

        byte[] file = SnapshotCodec.encode(snapshot, old);

        assertThat(new GZIPInputStream(new ByteArrayInputStream(file)).readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .doesNotContain("hello");
        assertThat(SnapshotCodec.decode(file, both)).isEqualTo(snapshot);
        assertRejected(
                file,
                "holdfast.store.encryption-keys must contain the key with fingerprint "
                        + old.fingerprints().getFirst());
        assertRejected(SnapshotCodec.encode(snapshot, both), both.fingerprints().getFirst());
    }

    @Test
    void rejectsEveryTruncation() throws IOException {
        byte[] file = gzip(VERSION_1);
        for (int length = 2; length < file.length; length++) {
            assertRejected(Arrays.copyOf(file, length), "truncated after " + length + " bytes");
        }
    }

    @Test
    void rejectsDamageToAnyByteAfterTheHeader() throws IOException {
        byte[] file = gzip(VERSION_1);
        for (int index = 10; index < file.length; index++) {
            byte[] damaged = file.clone();
            damaged[index] = (byte) ~damaged[index];
            assertRejected(damaged, "Use another copy");
        }
    }

    @Test
    void rejectsForeignFiles() throws IOException {
        assertRejected(VERSION_1.getBytes(StandardCharsets.UTF_8), "not compressed with gzip");
        assertRejected(gzip("-- PostgreSQL database dump"), "does not contain JSON");
        assertRejected(gzip("[]"), "format is not holdfast-control-plane-snapshot");
        assertRejected(gzip(" ".repeat(ControlPlaneSnapshots.MAX_BYTES + 1)), "expands to more than");
    }

    @Test
    void rejectsFilesOfNewerReleases() throws IOException {
        assertRejected(gzip(VERSION_1.replace("Version\": 1", "Version\": 2")), "formatVersion must be 1 (got 2)");
        assertRejected(gzip(VERSION_1.replace("\"labels\"", "\"color\": 1, \"labels\"")), "color");
    }

    private static void assertRejected(byte[] file, String detail) {
        assertThatThrownBy(() -> SnapshotCodec.decode(file, EncryptionKeys.NONE))
                .hasMessageContaining(detail)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.code()).isEqualTo(SnapshotCodec.INVALID_SNAPSHOT));
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(file)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return file.toByteArray();
    }
}
