package dev.holdfast.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdScopeIT {

    @Test
    void createsUnitsOnlyAsRootUnderSystemd(@TempDir Path systemd) {
        assertThat(SystemdScope.canCreateUnits(systemd, true)).isTrue();
        assertThat(SystemdScope.canCreateUnits(systemd, false)).isFalse();
        assertThat(SystemdScope.canCreateUnits(systemd.resolve("nothing"), true))
                .isFalse();
    }

    @Test
    void unitHasPidInNameAndInstanceLimits(@TempDir Path binDir) throws IOException {
        Path systemdRun = Files.writeString(binDir.resolve("systemd-run"), "#!/bin/sh\necho $$ \"$@\"\n");
        assertThat(systemdRun.toFile().setExecutable(true)).isTrue();
        List<String> command = new ArrayList<>(SystemdScope.command("shop-1", Optional.of(500L), Optional.of(1024L)));
        command.addAll(List.of("java", "-version"));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().merge("PATH", binDir.toString(), (before, own) -> own + ":" + before);
        Process process = builder.start();
        assertThat(process.inputReader().readLine())
                .isEqualTo(
                        "%1$d --scope --quiet --collect --unit=holdfast-shop-1-%1$d --property=CPUWeight=50 --property=MemoryMax=1024 java -version",
                        process.pid());
        assertThat(SystemdScope.command("shop-1", Optional.empty(), Optional.empty()))
                .endsWith("shop-1");
    }
}
