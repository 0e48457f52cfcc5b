package dev.holdfast.health.probe;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the connection of one check. It is the first handler in its channel, before TLS, and is reused for the next
 * channel when a name has several addresses. Written on the channel's thread.
 */
@Sharable
final class ConnectionState extends ChannelInboundHandlerAdapter {

    private static final Logger log = LoggerFactory.getLogger(ConnectionState.class);

    private final boolean requiresNewConnection;
    private volatile boolean accepted;
    private volatile Optional<String> partialResponse = Optional.empty();
    private volatile Optional<CertificateValidity> certificateValidity = Optional.empty();

    /** @param requiresNewConnection whether the check must prove that the node accepts new connections */
    ConnectionState(boolean requiresNewConnection) {
        this.requiresNewConnection = requiresNewConnection;
    }

    boolean requiresNewConnection() {
        return requiresNewConnection;
    }

    /** Called when the check reuses the connection of an earlier one. */
    void inheritFrom(ConnectionState earlier) {
        certificateValidity = earlier.certificateValidity;
    }

    /** Returns whether the node has accepted the connection. */
    boolean isAccepted() {
        return accepted;
    }

    /** Describes the data received so far that is not yet a complete response. */
    Optional<String> partialResponse() {
        return partialResponse;
    }

    void setPartialResponse(String description) {
        partialResponse = Optional.of(description);
    }

    /** Returns the validity of the node's certificate chain, or empty without TLS. */
    Optional<CertificateValidity> certificateValidity() {
        return certificateValidity;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        accepted = true;
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls != null) {
            tls.handshakeFuture().addListener(done -> {
                if (done.isSuccess()) {
                    certificateValidity = readValidity(tls);
                }
            });
        }
        context.fireChannelActive();
    }

    private static Optional<CertificateValidity> readValidity(SslHandler tls) {
        try {
            List<X509Certificate> chain = Stream.of(tls.engine().getSession().getPeerCertificates())
                    .filter(X509Certificate.class::isInstance)
                    .map(X509Certificate.class::cast)
                    .toList();
            return chain.isEmpty() ? Optional.empty() : Optional.of(CertificateValidity.ofChain(chain));
        } catch (SSLPeerUnverifiedException e) {
            log.debug("a node presented no certificate in a TLS check", e);
            return Optional.empty();
        }
    }
}
