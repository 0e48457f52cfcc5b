package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.endtoend.site.SmallDisk;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that the network and disk faults take effect, because a fault that does nothing passes every other test. */
@ExtendWith(NetworkNamespaceCondition.class)
class FaultInjectionIT {

    @Test
    void dropsPacketsInOneDirectionUntilRoutesAreRestored() throws Exception {
        try (NetworkNamespace west = NetworkNamespace.create(41);
                NetworkNamespace east = NetworkNamespace.create(42);
                DatagramSocket inWest = open(west);
                DatagramSocket inEast = open(east)) {
            west.dropPacketsTo(east);
            send(inWest, inEast, 1);
            send(inEast, inWest, 2);
            assertThat(receive(inWest)).isEqualTo(2);

            west.restoreRoutes();
            east.restoreRoutes();
            send(inWest, inEast, 3);
            assertThat(receive(inEast)).isEqualTo(3);
        }
    }

    @Test
    void rejectsWritesWhileTheDiskIsFull(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("file");
        try (SmallDisk disk = SmallDisk.mount(directory)) {
            disk.fill();
            assertThatThrownBy(() -> Files.writeString(file, "rejected")).isInstanceOf(IOException.class);

            disk.free();
            assertThat(Files.writeString(file, "accepted")).hasContent("accepted");
        }
        assertThat(directory).isEmptyDirectory();
    }

    private static DatagramSocket open(NetworkNamespace network) throws Exception {
        return network.callInside(() -> new DatagramSocket(new InetSocketAddress(network.innerAddress(), 0)));
    }

    private static void send(DatagramSocket from, DatagramSocket to, int value) throws IOException {
        from.send(new DatagramPacket(new byte[] {(byte) value}, 1, to.getLocalSocketAddress()));
    }

    private static int receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[1], 1);
        socket.setSoTimeout(30_000);
        socket.receive(packet);
        return packet.getData()[0];
    }
}
