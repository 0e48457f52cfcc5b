package dev.holdfast.platform.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/**
 * An {@code sslfactory} for the PostgreSQL JDBC driver that reads the PEM files {@code sslcert}, {@code sslkey} and
 * {@code sslrootcert}. Unlike the driver's own factory, it accepts the key formats of Helm and cert-manager (SEC 1 and
 * PKCS #1) with any file mode. The driver creates a factory for each connection, so renewed files need no reload. The
 * driver also verifies the host name.
 *
 * <p>The name of this class appears in users' JDBC URLs.
 */
public final class PemSocketFactory extends SSLSocketFactory {

    /**
     * Spring Boot 4.1 passes the key through a PKCS #12 key store, whose password-based encryption costs several times as
     * much CPU time as a handshake. A process uses the same files for nearly all of its connections.
     */
    private static volatile @Nullable Loaded latest;

    private final SSLSocketFactory delegate;

    private record Loaded(List<String> files, SSLSocketFactory factory) {}

    /**
     * Reads the files that the connection properties name.
     *
     * @throws IOException if a property is not set, or its file cannot be read
     */
    public PemSocketFactory(Properties properties) throws IOException {
        List<String> files =
                List.of(read(properties, "sslcert"), read(properties, "sslkey"), read(properties, "sslrootcert"));
        delegate = load(files);
    }

    private static SSLSocketFactory load(List<String> files) {
        Loaded loaded = latest;
        if (loaded == null || !loaded.files().equals(files)) {
            SslBundle bundle = bundle(files.get(0), files.get(1), files.get(2));
            loaded = new Loaded(files, bundle.createSslContext().getSocketFactory());
            latest = loaded;
        }
        return loaded.factory();
    }

    /**
     * Parses a certificate chain, its private key and the trusted certificates, each in PEM format. A repeated
     * certificate counts once: an agent joins its two files, which may be the same one.
     *
     * @throws IllegalStateException if a text has no valid content of its kind
     */
    public static SslBundle bundle(String chain, String key, String authorities) {
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStore.of(
                        PemContent.of(chain).getCertificates().stream()
                                .distinct()
                                .toList(),
                        PemContent.of(key).getPrivateKey()),
                PemSslStore.of(PemContent.of(authorities).getCertificates(), null)));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return delegate.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return delegate.getSupportedCipherSuites();
    }

    @Override
    public Socket createSocket(Socket socket, String host, int port, boolean autoClose) throws IOException {
        return delegate.createSocket(socket, host, port, autoClose);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return delegate.createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return delegate.createSocket(host, port, localHost, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return delegate.createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return delegate.createSocket(host, port, localHost, localPort);
    }

    private static String read(Properties properties, String name) throws IOException {
        String path = properties.getProperty(name);
        if (path == null) {
            throw new IOException("The connection property " + name + " must be the path of a PEM file");
        }
        return Files.readString(Path.of(path));
    }
}
