package dev.holdfast.health.probe;

import dev.holdfast.model.topology.HttpCheck;
import dev.holdfast.model.topology.NodeId;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.time.Duration;
import java.util.Optional;
import reactor.core.publisher.Mono;

/**
 * Requests a path over HTTP/1.1, with or without TLS. Redirects are answers, not directions.
 *
 * <p>A node that keeps connections open is asked on the same one again, which costs a fraction of opening another. What breaks on
 * such a connection says nothing of the node, which may close it at any time: the check then begins anew on one of its own.
 */
final class HttpProtocol implements Protocol {

    /** A node that takes no new connections is noticed within this time, though it answers on old ones. */
    private static final Duration KEPT_AT_MOST = Duration.ofSeconds(20);

    private static final HttpDecoderConfig ANSWERS = new HttpDecoderConfig().setMaxHeaderSize(NettyProber.HEADER_LIMIT);

    private final Sockets sockets;
    private final IdleConversations idle;

    HttpProtocol(Sockets sockets, IdleConversations idle) {
        this.sockets = sockets;
        this.idle = idle;
    }

    @Override
    public Mono<Seen> ask(CheckTarget target, Line line) {
        return Mono.defer(() -> {
            Optional<HttpConversation> former = idle.take(target.node());
            if (former.isEmpty()) {
                return askAnew(target, line);
            }
            if (line.mustBeNew() || !former.get().isWith(target)) {
                former.get().close();
                return askAnew(target, line);
            }
            return sockets.isCurrent(target, former.get().channel()).flatMap(current -> {
                if (!current) {
                    former.get().close();
                    return askAnew(target, line);
                }
                line.continues(former.get().line());
                return former.get().ask().onErrorResume(broken -> askAnew(target, line));
            });
        });
    }

    private Mono<Seen> askAnew(CheckTarget target, Line line) {
        return sockets.open(target, line).flatMap(channel -> {
            HttpConversation begun = new HttpConversation(target, channel, line, lifetime(target.node()), idle);
            channel.pipeline().addLast(new AnswerDecoder(target), begun);
            return begun.ask();
        });
    }

    /** Spread, lest all nodes that were found at once get new connections at once for ever after. */
    private static Duration lifetime(NodeId node) {
        long atLeast = KEPT_AT_MOST.toMillis() / 2;
        return Duration.ofMillis(atLeast + Math.floorMod(node.hashCode(), atLeast));
    }

    /** Knows that the answer to {@code HEAD} has no body, whatever its length is said to be. */
    private static final class AnswerDecoder extends HttpResponseDecoder {

        private final boolean hasNoBody;

        AnswerDecoder(CheckTarget target) {
            super(ANSWERS);
            this.hasNoBody = target.check()
                    .http()
                    .filter(http -> http.method() == HttpCheck.Method.HEAD)
                    .isPresent();
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage answer) {
            return hasNoBody || super.isContentAlwaysEmpty(answer);
        }
    }
}
