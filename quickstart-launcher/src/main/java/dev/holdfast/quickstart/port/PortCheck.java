package dev.holdfast.quickstart.port;

import dev.holdfast.quickstart.port.Ports.RequiredPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that all ports are free before anything is started. */
public final class PortCheck {

    private PortCheck() {}

    /**
     * Returns a message with one line per busy port and one with the remedy, or empty if all ports are free.
     *
     * @throws IOException if a socket cannot be created or closed. A port that cannot be bound counts as busy instead
     */
    public static Optional<String> findBusy(Ports ports) throws IOException {
        List<RequiredPort> busy = new ArrayList<>();
        for (RequiredPort required : ports.requiredPorts()) {
            if (isBusy(required.port())) {
                busy.add(required);
            }
        }
        if (busy.isEmpty()) {
            return Optional.empty();
        }
        String lines = busy.stream().map(PortCheck::describe).collect(Collectors.joining("\n"));
        int suggestion = ports.offset() + 1000 <= Ports.MAX_OFFSET ? ports.offset() + 1000 : 0;
        return Optional.of(lines + "\nNothing was started. Free " + (busy.size() == 1 ? "this port" : "these ports")
                + ", or use other ports: ./quickstart --port-offset " + suggestion);
    }

    private static String describe(RequiredPort required) {
        return "port " + required.port() + " for " + required.purpose() + " is busy"
                + PortOwnerLookup.find(required.port())
                        .map(holder -> ": " + holder)
                        .orElse("");
    }

    private static boolean isBusy(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return false;
        } catch (BindException e) {
            return true;
        }
    }
}
