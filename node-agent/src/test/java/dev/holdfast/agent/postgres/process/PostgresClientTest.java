package dev.holdfast.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.model.network.Endpoint;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PostgresClientTest {

    @Test
    void reportsTimeoutOfReplicationSessionAfterRefusal() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            // The second connection stays in the backlog, and gets no response.
            Thread.ofPlatform().daemon().start(() -> refuseOneSession(server, Duration.ZERO));

            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> clientOf(server).connect(Duration.ofSeconds(3)))
                    .withMessageContainingAll("too many clients", "timed out")
                    .satisfies(e -> assertThat(e.getSQLState()).isEqualTo(PostgresClient.TOO_MANY_CONNECTIONS));
        }
    }

    @Test
    void continuesSlowLoginWhileServerResponds() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> refuseOneSession(server, Duration.ofMillis(80)));

            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> clientOf(server).connectOrdinary(Duration.ofSeconds(3)))
                    .withMessageContaining("too many clients");
        }
    }

    @Test
    void leavesNoLoginInProgressAfterTimeout() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> clientOf(server).connectOrdinary(Duration.ofHours(1)))
                    .withMessageContaining("timed out");

            server.setSoTimeout(100);
            try (Socket socket = server.accept()) {
                socket.setSoTimeout(1000);
                DataInputStream input = new DataInputStream(socket.getInputStream());
                input.skipNBytes(input.readInt() - Integer.BYTES);
                assertThat(input.read()).as("end of the stream").isEqualTo(-1);
            }
            assertThatExceptionOfType(SocketTimeoutException.class)
                    .as("a second attempt")
                    .isThrownBy(server::accept);
        }
    }

    private static PostgresClient clientOf(ServerSocket server) {
        return new PostgresClient(
                new Endpoint("127.0.0.1", server.getLocalPort()), "holdfast", "secret", ReplicationTls.DEFAULT);
    }

    /** Declines TLS, and responds to the startup message as a server without a free connection does. */
    private static void refuseOneSession(ServerSocket server, Duration delayPerByte) {
        try (Socket socket = server.accept()) {
            DataInputStream input = new DataInputStream(socket.getInputStream());
            DataOutputStream output = new DataOutputStream(socket.getOutputStream());
            input.skipNBytes(input.readInt() - Integer.BYTES);
            output.write('N');
            input.skipNBytes(input.readInt() - Integer.BYTES);
            byte[] fields = "SFATAL\0C53300\0Msorry, too many clients already\0\0".getBytes(StandardCharsets.UTF_8);
            output.write('E');
            output.writeInt(Integer.BYTES + fields.length);
            for (byte each : fields) {
                Thread.sleep(delayPerByte);
                output.write(each);
            }
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
