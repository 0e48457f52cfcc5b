package dev.holdfast.quickstart.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.quickstart.port.Ports.RequiredPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortsTest {

    @Test
    void addsTheOffsetToEveryPort() {
        assertThat(new Ports(0).requiredPorts().stream().map(RequiredPort::port))
                .containsExactlyInAnyOrder(
                        8080, 8081, 8082, 8083, 8084, 9000, 9101, 9201, 9202, 9203, 9301, 9401, 9402, 9403, 9432, 9441,
                        9442, 9443, 9450, 9451, 9900, 8091, 8092, 9001, 9002, 9411, 9412, 8200, 8300, 9421, 9422, 9423,
                        9461, 9462, 9463, 9479, 9480);
        assertThat(new Ports(1000).requiredPorts().stream().map(RequiredPort::port))
                .containsExactlyInAnyOrder(
                        9080, 9081, 9082, 9083, 9084, 10000, 10101, 10201, 10202, 10203, 10301, 10401, 10402, 10403,
                        10432, 10441, 10442, 10443, 10450, 10451, 10900, 9091, 9092, 10001, 10002, 10411, 10412, 9200,
                        9300, 10421, 10422, 10423, 10461, 10462, 10463, 10479, 10480);
    }

    @Test
    void rejectsOffsetOutsidePortRange() {
        assertThat(new Ports(Ports.MAX_OFFSET).restartHook()).isEqualTo(65_535);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Ports(Ports.MAX_OFFSET + 1))
                .withMessageContaining("55635");
        assertThatIllegalArgumentException().isThrownBy(() -> new Ports(-1));
    }

    @Test
    void reportsBusyPortAndItsPurpose() throws IOException {
        try (ServerSocket holder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Ports ports = new Ports(holder.getLocalPort() - new Ports(0).postgres());
            assertThat(PortCheck.findBusy(ports))
                    .get()
                    .asString()
                    .contains("port " + holder.getLocalPort() + " for PostgreSQL is busy", "--port-offset");
        }
    }
}
