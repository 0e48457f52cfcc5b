package dev.holdfast.agent.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.model.postgres.DivergedWal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JsonFileTest {

    private static final DivergedWal MEASURED = new DivergedWal(3, Optional.empty(), Optional.empty());

    @TempDir
    Path directory;

    @Test
    void readsAndPreservesUnknownFields() throws IOException {
        JsonFile<DivergedWal[]> file = new JsonFile<>(directory.resolve("wal.json"), DivergedWal[].class);
        assertThat(file.read()).isEmpty();
        Files.writeString(file.path(), LaterVersion.write(new DivergedWal[] {MEASURED}));
        DivergedWal retained = file.read().orElseThrow()[0].withRetainedDirectory("old", "rewind");

        file.write(new DivergedWal[] {retained});

        assertThat(file.read().orElseThrow()).containsExactly(retained);
        assertThat(LaterVersion.countFields(Files.readString(file.path()))).isOne();
    }

    @Test
    void doesNotOverwriteWhatItCannotParse() throws IOException {
        JsonFile<DivergedWal> file = new JsonFile<>(directory.resolve("wal.json"), DivergedWal.class);
        Files.writeString(file.path(), "[]");

        assertThatThrownBy(file::read).isInstanceOf(IOException.class).hasMessageContaining("wal.json");
        assertThatThrownBy(() -> file.write(MEASURED)).isInstanceOf(IOException.class);
        assertThat(file.path()).hasContent("[]");
    }
}
