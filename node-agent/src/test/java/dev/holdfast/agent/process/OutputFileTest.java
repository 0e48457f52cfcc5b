package dev.holdfast.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {

    @TempDir
    private Path directory;

    @Test
    void rotatesFileWhileProcessKeepsWriting() throws Exception {
        Path file = directory.resolve("output.log");
        OutputFile output = new OutputFile(file);
        byte[] line = "x".repeat(1023).concat("\n").getBytes(StandardCharsets.UTF_8);
        try (OutputStream process = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long written = 0; written < OutputFile.MAX_SIZE; written += line.length) {
                process.write(line);
            }
            output.rotate();
            assertThat(file).hasSize(OutputFile.MAX_SIZE);
            process.write("before rotation\n".getBytes(StandardCharsets.UTF_8));
            assertThat(output.lastLines(1)).containsExactly("before rotation");

            output.rotate();
            process.write("after rotation\n".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(file).hasContent("after rotation");
        assertThat(output.rotatedFile()).hasSize(OutputFile.MAX_SIZE);
        assertThat(output.lastLines(1)).containsExactly("after rotation");
        assertThat(output.lastLines(2)).containsExactly("before rotation", "after rotation");
    }
}
