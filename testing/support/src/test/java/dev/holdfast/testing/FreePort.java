package dev.holdfast.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Finds ports for servers that are started later. */
public final class FreePort {

    private static final int FIRST = 10_000;

    /** Higher ports are used by quickstarts under test and as ephemeral ports for outgoing connections. */
    private static final int LAST = 18_999;

    private static final int ATTEMPTS = 1_000;

    private FreePort() {}

    /** Returns a port that was just free and is outside the ephemeral range. */
    public static int find() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, LAST + 1);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port from " + FIRST + " to " + LAST + " is free");
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false; // The port is in use.
        }
    }
}
