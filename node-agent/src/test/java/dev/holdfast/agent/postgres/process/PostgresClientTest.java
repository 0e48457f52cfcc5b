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
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PostgresClientTest {

    @Test
    void reportsTimeoutOfReplicationSessionAfterRefusal() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            // The second connection stays in the backlog, and gets no response.
            Thread.ofPlatform().daemon().start(() -> refuseOneSession(server));
            PostgresClient client = new PostgresClient(
                    new Endpoint("127.0.0.1", server.getLocalPort()), "holdfast", "secret", ReplicationTls.DEFAULT);

            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> client.connect(Duration.ofSeconds(3)))
                    .withMessageContainingAll("too many clients", "timed out")
                    .satisfies(e -> assertThat(e.getSQLState()).isEqualTo(PostgresClient.TOO_MANY_CONNECTIONS));
        }
    }

    /** Declines TLS, and responds to the startup message as a server without a free connection does. */
    private static void refuseOneSession(ServerSocket server) {
        try (Socket socket = server.accept()) {
            DataInputStream input = new DataInputStream(socket.getInputStream());
            DataOutputStream output = new DataOutputStream(socket.getOutputStream());
            input.skipNBytes(input.readInt() - Integer.BYTES);
            output.write('N');
            input.skipNBytes(input.readInt() - Integer.BYTES);
            byte[] fields = "SFATAL\0C53300\0Msorry, too many clients already\0\0".getBytes(StandardCharsets.UTF_8);
            output.write('E');
            output.writeInt(Integer.BYTES + fields.length);
            output.write(fields);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
