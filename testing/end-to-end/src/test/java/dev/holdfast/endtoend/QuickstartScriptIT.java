package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.quickstart.port.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output of the quickstart script before it starts any service. */
class QuickstartScriptIT {

    @TempDir
    private Path directory;

    @Test
    void printsHelpWithoutJdk() throws Exception {
        Result result = run(RunningQuickstart.command("--help"), "PATH", "/usr/bin:/bin");
        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).contains("--port-offset N", "--data-dir DIR", "--help");
    }

    @Test
    void reportsInvalidArgument() throws Exception {
        assertThat(run(RunningQuickstart.command("--port-offset", "many")).output())
                .contains("--port-offset takes a number from 0 to 55635, not \"many\"");
        assertThat(run(RunningQuickstart.command("--fast")).output()).contains("no option \"--fast\"");
        assertThat(run(RunningQuickstart.command("--fast")).exitCode()).isEqualTo(2);
    }

    @Test
    void reportsJdkSearchPathAndInstallationHint() throws Exception {
        Path copy = directory.resolve("a copy with spaces");
        Files.createDirectories(copy.resolve(".mvn"));
        Files.copy(RunningQuickstart.home().resolve("quickstart"), copy.resolve("quickstart"));
        Files.setPosixFilePermissions(copy.resolve("quickstart"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(copy.resolve(".mvn/jdk.sh"), "holdfast_find_jdk() { return 1; }\n");
        Result result = run(new ProcessBuilder(copy.resolve("quickstart").toString()), "JAVA_HOME", "/nowhere");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("no JDK 25 or newer", "JAVA_HOME (/nowhere)", "https://adoptium.net");
    }

    @Test
    void reportsBusyPortWithOwningProcessAndRemedy() throws Exception {
        Ports ports = RunningQuickstart.freePorts();
        try (ServerSocket holder = new ServerSocket(ports.region(), 1, InetAddress.getLoopbackAddress())) {
            Result result = run(RunningQuickstart.command(
                    "--no-build",
                    "--data-dir",
                    directory.resolve("data").toString(),
                    "--port-offset=" + ports.offset()));
            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.output())
                    .contains(
                            "port " + holder.getLocalPort() + " for region-service is busy",
                            "process " + ProcessHandle.current().pid(),
                            "--port-offset");
        }
    }

    private static Result run(ProcessBuilder builder, String... environment) throws IOException, InterruptedException {
        for (int index = 0; index < environment.length; index += 2) {
            builder.environment().put(environment[index], environment[index + 1]);
        }
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return new Result(process.exitValue(), output);
    }

    private record Result(int exitCode, String output) {}
}
