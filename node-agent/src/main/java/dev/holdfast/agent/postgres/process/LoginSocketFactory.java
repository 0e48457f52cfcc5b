package dev.holdfast.agent.postgres.process;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import javax.net.SocketFactory;

/**
 * Ends a login at its first timeout. With {@code sslmode=prefer} or {@code allow}, pgjdbc 42.7 would repeat it in the
 * other mode, and so take twice as long to detect a frozen server. The driver creates one factory for each login, and
 * uses only {@link #createSocket()}.
 */
public final class LoginSocketFactory extends SocketFactory {

    private volatile boolean timedOut;

    @Override
    public Socket createSocket() throws IOException {
        if (timedOut) {
            throw new SocketTimeoutException("The previous attempt timed out");
        }
        return new Socket() {
            @Override
            public void connect(SocketAddress endpoint, int timeoutMillis) throws IOException {
                try {
                    super.connect(endpoint, timeoutMillis);
                } catch (SocketTimeoutException e) {
                    timedOut = true;
                    throw e;
                }
            }

            @Override
            public InputStream getInputStream() throws IOException {
                return recordTimeouts(super.getInputStream());
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }

    private InputStream recordTimeouts(InputStream input) {
        return new FilterInputStream(input) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                try {
                    return super.read(buffer, offset, length);
                } catch (SocketTimeoutException e) {
                    timedOut = true;
                    throw e;
                }
            }
        };
    }
}
