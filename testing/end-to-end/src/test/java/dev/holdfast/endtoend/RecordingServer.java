package dev.holdfast.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Records the credentials of HTTP and PostgreSQL clients. It rejects all of them, so that a client with another kind sends
 * that too.
 */
final class RecordingServer implements AutoCloseable {

    private static final Pattern AUTHORIZATION = Pattern.compile("(?im)^authorization: (?:Bearer )?([^\\r\\n]+)");

    /** The length of PostgreSQL's requests for encryption. */
    private static final int SSL_REQUEST_LENGTH = 8;

    private static final byte[] CLEARTEXT_PASSWORD_REQUEST = {'R', 0, 0, 0, 8, 0, 0, 0, 3};

    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<String> credentials = ConcurrentHashMap.newKeySet();

    RecordingServer() throws IOException {
        Thread.startVirtualThread(() -> {
            while (!socket.isClosed()) {
                try {
                    Socket client = socket.accept();
                    Thread.startVirtualThread(() -> serve(client));
                } catch (IOException e) {
                    System.out.println("The recording server has stopped: " + e);
                }
            }
        });
    }

    int port() {
        return socket.getLocalPort();
    }

    Set<String> credentials() {
        return Set.copyOf(credentials);
    }

    private void serve(Socket client) {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            int length = in.readInt();
            if (length > Short.MAX_VALUE) {
                serveHttp(in, out);
                return;
            }
            for (; length == SSL_REQUEST_LENGTH; length = in.readInt()) {
                in.skipNBytes(length - Integer.BYTES);
                out.write('N');
            }
            in.skipNBytes(length - Integer.BYTES);
            out.write(CLEARTEXT_PASSWORD_REQUEST);
            in.skipNBytes(1);
            credentials.add(new String(in.readNBytes(in.readInt() - Integer.BYTES - 1), ISO_8859_1));
        } catch (IOException gone) {
            // A connection check closes its connection before it logs in.
        }
    }

    private void serveHttp(DataInputStream in, OutputStream out) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        AUTHORIZATION.matcher(head).results().forEach(header -> credentials.add(header.group(1)));
        out.write("HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\nConnection: close\r\n\r\n".getBytes(ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
