package dev.holdfast.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

/** Finds ports for servers that are started later. */
public final class FreePort {

    private static final int FIRST = 10_000;

    /** Higher ports are used by quickstarts under test and as ephemeral ports for outgoing connections. */
    private static final int LAST = 18_999;

    private static final int ATTEMPTS = 1_000;

    /** A JVM reserves a port by locking the byte at that offset. The operating system releases it when the JVM exits. */
    private static final FileChannel RESERVATIONS = openReservations();

    private FreePort() {}

    /**
     * Returns a port that was just free and is outside the ephemeral range. No other call returns it while this JVM runs,
     * even in another JVM, so a test can leave it unused or restart its server.
     */
    public static int find() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, LAST + 1);
            if (isFree(port) && reserve(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port from " + FIRST + " to " + LAST + " is free");
    }

    private static boolean reserve(int port) {
        try {
            return RESERVATIONS.tryLock(port, 1, false) != null;
        } catch (OverlappingFileLockException e) {
            return false; // This JVM has reserved it already.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FileChannel openReservations() {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "holdfast-ports-" + System.getProperty("user.name"));
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false; // The port is in use.
        }
    }
}
