package dev.holdfast.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Finds ports for servers that are started later. */
public final class FreePort {

    private static final int FIRST = 10_000;

    /** Above it are the ports of quickstarts under test, and those that the system gives to outgoing connections. */
    private static final int LAST = 18_999;

    private static final int ATTEMPTS = 1_000;

    private FreePort() {}

    /** A port that was free a moment ago, and that nobody gets unless he asks for it. */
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
            return false; // Somebody listens there.
        }
    }
}
