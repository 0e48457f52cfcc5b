package dev.holdfast.agent.postgres.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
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

    /** The clock stands still during the attempts, as if a firewall had rejected them at once. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void keepsStreamThatReceivesMessageAfterAttemptsWereRejected() throws Exception {
        AtomicLong clock = new AtomicLong();
        LocalServer local = mock(LocalServer.class);
        when(local.poller()).thenReturn(new Poller(clock::get, pause -> clock.addAndGet(pause.toNanos())));
        // A message arrives after half of the timeout, so the receiver no longer matches.
        when(local.queryValue(anyString(), any(Object[].class)))
                .then(_ -> clock.get() < TIMEOUT.toNanos() / 2 ? Optional.of("42") : Optional.empty());

        try (ServerSocket full = listen();
                Socket _ = new Socket(full.getInetAddress(), full.getLocalPort());
                Socket _ = new Socket(full.getInetAddress(), full.getLocalPort())) {
            new UpstreamCheck(local).run(new Endpoint("127.0.0.1", full.getLocalPort()), TIMEOUT);
        }

        verify(local, never()).terminateProcess(anyLong());
        assertThat(clock).hasValue(TIMEOUT.toNanos());
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }
}
