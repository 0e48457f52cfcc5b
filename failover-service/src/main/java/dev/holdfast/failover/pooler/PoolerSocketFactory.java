package dev.holdfast.failover.pooler;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.postgresql.ssl.WrappedFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/** Verifies a pooler's certificate against its declared name, although the JDBC driver connects to an IP address. */
public final class PoolerSocketFactory extends WrappedFactory {

    static final String SERVER_NAME = "holdfastServerName";
    static final String CA = "holdfastCa";

    private final String serverName;

    /**
     * Called by the driver with the properties of the connection.
     *
     * @throws GeneralSecurityException if the declared CA certificates cannot be parsed, or the JVM cannot create a TLS
     *     context
     */
    public PoolerSocketFactory(Properties properties) throws GeneralSecurityException {
        serverName = properties.getProperty(SERVER_NAME, "");
        String ca = properties.getProperty(CA);
        factory = (ca == null ? SSLContext.getDefault() : trusting(ca)).getSocketFactory();
    }

    private static SSLContext trusting(String pem) throws CertificateException {
        try {
            PemSslStore anchors = PemSslStore.of(PemContent.of(pem).getCertificates(), null);
            return SslBundle.of(new PemSslStoreBundle(null, anchors)).createSslContext();
        } catch (IllegalStateException e) {
            throw new CertificateException(e.getMessage(), e);
        }
    }

    @Override
    public Socket createSocket(Socket socket, String host, int port, boolean autoClose) throws IOException {
        SSLSocket secured = (SSLSocket) super.createSocket(socket, serverName, port, autoClose);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        return secured;
    }
}
