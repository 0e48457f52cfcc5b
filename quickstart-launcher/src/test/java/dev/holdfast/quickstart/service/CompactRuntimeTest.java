package dev.holdfast.quickstart.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactRuntimeTest {

    private static final String USE_ARCHIVE = "-XX:SharedArchiveFile=runtime/node-agent.jsa";

    @Test
    void usesAnArchiveUntilTheBuildChanges(@TempDir Path home) throws IOException {
        try (QuickstartDirectory data = buildAll(home)) {
            assertThat(CompactRuntime.prepare(home, data, true).agentCommand()).doesNotContain(USE_ARCHIVE);
            Files.createFile(data.file("runtime/node-agent.jsa"));
            assertThat(CompactRuntime.prepare(home, data, true).agentCommand()).contains(USE_ARCHIVE);
            assertThat(CompactRuntime.prepare(home, data, false).agentCommand()).doesNotContain(USE_ARCHIVE);

            build(home, Services.CONTROL_PLANE, "Upgraded");

            assertThat(CompactRuntime.prepare(home, data, true).agentCommand()).doesNotContain(USE_ARCHIVE);
            assertThat(data.file("runtime/Upgraded.jar")).exists();
        }
    }

    private static QuickstartDirectory buildAll(Path home) throws IOException {
        for (String module : List.of(Services.GATEWAY, Services.CONTROL_PLANE, Services.AGENT)) {
            build(home, module, "Shared");
        }
        return QuickstartDirectory.open(home.resolve("data"));
    }

    /** Writes an executable jar with one library. */
    private static void build(Path home, String module, String library) throws IOException {
        Path jar = Services.jar(home, module);
        Files.createDirectories(home.resolve(module).resolve("target"));
        byte[] content = zip(Map.of());
        byte[] manifest = "Start-Class: example.Main\n".getBytes(UTF_8);
        Files.write(jar, zip(Map.of("META-INF/MANIFEST.MF", manifest, "BOOT-INF/lib/" + library + ".jar", content)));
        Files.write(jar.resolveSibling(module + ".jar.original"), zip(Map.of()));
    }

    private static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
