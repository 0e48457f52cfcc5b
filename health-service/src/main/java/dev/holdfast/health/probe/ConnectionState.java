package dev.holdfast.health.probe;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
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
    private volatile Optional<Instant> certificateExpires = Optional.empty();

    /** @param requiresNewConnection whether the check must prove that the node accepts new connections */
    ConnectionState(boolean requiresNewConnection) {
        this.requiresNewConnection = requiresNewConnection;
    }

    boolean requiresNewConnection() {
        return requiresNewConnection;
    }

    /** Called when the check reuses the connection of an earlier one. */
    void inheritFrom(ConnectionState earlier) {
        certificateExpires = earlier.certificateExpires;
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

    /** Returns when the node's certificate expires, or empty without TLS. */
    Optional<Instant> certificateExpires() {
        return certificateExpires;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        accepted = true;
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls != null) {
            tls.handshakeFuture().addListener(done -> {
                if (done.isSuccess()) {
                    certificateExpires = readCertificateExpiry(tls);
                }
            });
        }
        context.fireChannelActive();
    }

    private static Optional<Instant> readCertificateExpiry(SslHandler tls) {
        try {
            Certificate peerCertificate = tls.engine().getSession().getPeerCertificates()[0];
            return peerCertificate instanceof X509Certificate certificate
                    ? Optional.of(certificate.getNotAfter().toInstant())
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            log.debug("a node presented no certificate in a TLS check", e);
            return Optional.empty();
        }
    }
}
