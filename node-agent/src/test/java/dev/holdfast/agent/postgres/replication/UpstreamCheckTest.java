package dev.holdfast.agent.postgres.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class UpstreamCheckTest {

    private static final Duration TIMEOUT = Duration.ofMillis(300);

    @Test
    void machineRespondsEvenIfItsServerIsFrozenOrStopped() throws IOException {
        InetSocketAddress address;
        try (ServerSocket frozen = listen()) {
            address = (InetSocketAddress) frozen.getLocalSocketAddress();
            assertThat(UpstreamCheck.isSilent(address, TIMEOUT)).isFalse();
        }
        assertThat(UpstreamCheck.isSilent(address, TIMEOUT)).isFalse();
    }

    @Test
    void nameThatDoesNotResolveIsNoEvidence() {
        assertThat(UpstreamCheck.isSilent(InetSocketAddress.createUnresolved("db.invalid", 5432), TIMEOUT))
                .isFalse();
    }

    /** Linux drops connection attempts while the backlog is full. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void machineThatDropsEveryAttemptIsSilent() throws IOException {
        try (ServerSocket full = listen();
                Socket _ = new Socket(full.getInetAddress(), full.getLocalPort());
                Socket _ = new Socket(full.getInetAddress(), full.getLocalPort())) {
            assertThat(UpstreamCheck.isSilent((InetSocketAddress) full.getLocalSocketAddress(), TIMEOUT))
                    .isTrue();
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }
}
