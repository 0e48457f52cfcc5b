package dev.holdfast.failover.pooler;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.postgresql.ssl.WrappedFactory;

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
     * @throws IOException if the in-memory trust store cannot be initialized
     */
    public PoolerSocketFactory(Properties properties) throws GeneralSecurityException, IOException {
        serverName = properties.getProperty(SERVER_NAME, "");
        String ca = properties.getProperty(CA);
        factory = (ca == null ? SSLContext.getDefault() : trusting(ca)).getSocketFactory();
    }

    private static SSLContext trusting(String pem) throws GeneralSecurityException, IOException {
        KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
        anchors.load(null, null);
        for (Certificate certificate : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))) {
            anchors.setCertificateEntry("ca-" + anchors.size(), certificate);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(anchors);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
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
