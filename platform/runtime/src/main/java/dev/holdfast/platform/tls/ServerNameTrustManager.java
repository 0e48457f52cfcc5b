package dev.holdfast.platform.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies a server against its {@linkplain ServerNames name} if it has one, and otherwise as the JDK does. */
final class ServerNameTrustManager extends X509ExtendedTrustManager {

    /** The tag of a dNSName in a subject alternative name (RFC 5280, section 4.2.1.6). */
    private static final Integer DNS_NAME = 2;

    private final X509ExtendedTrustManager delegate;
    private final ServerNames names;

    ServerNameTrustManager(X509ExtendedTrustManager delegate, ServerNames names) {
        this.delegate = delegate;
        this.names = names;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        Optional<String> name = nameOf(engine.getHandshakeSession());
        if (name.isPresent()) {
            checkNamedServer(chain, authType, name.get());
        } else {
            delegate.checkServerTrusted(chain, authType, engine);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        Optional<String> name = nameOf(((SSLSocket) socket).getHandshakeSession());
        if (name.isPresent()) {
            checkNamedServer(chain, authType, name.get());
        } else {
            delegate.checkServerTrusted(chain, authType, socket);
        }
    }

    private Optional<String> nameOf(SSLSession handshake) {
        return Optional.ofNullable(handshake.getPeerHost())
                .flatMap(host -> names.nameOf(host, handshake.getPeerPort()));
    }

    /** A wildcard does not match, because it would also name the other Services of the namespace. */
    private void checkNamedServer(X509Certificate[] chain, String authType, String name) throws CertificateException {
        delegate.checkServerTrusted(chain, authType);
        Collection<List<?>> alternatives = chain[0].getSubjectAlternativeNames();
        if (alternatives == null
                || alternatives.stream()
                        .noneMatch(entry ->
                                DNS_NAME.equals(entry.get(0)) && name.equalsIgnoreCase((String) entry.get(1)))) {
            throw new CertificateException("The certificate of %s must have the DNS name %s"
                    .formatted(chain[0].getSubjectX500Principal(), name));
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("Cannot verify a server without its address");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        delegate.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        delegate.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        delegate.checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
