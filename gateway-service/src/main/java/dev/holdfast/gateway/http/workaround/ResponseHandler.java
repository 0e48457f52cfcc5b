package dev.holdfast.gateway.http.workaround;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import reactor.netty.NettyPipeline;

/**
 * Handles the parts of a node's response that Reactor Netty and Spring do not proxy correctly. One instance follows the
 * HTTP codec of each upstream connection or stream.
 *
 * <ul>
 *   <li>Interim responses go to the listener. Reactor Netty 1.4.1 treats every 1xx except 100 as the final response.
 *   <li>Headers that arrive without content are followed by an empty chunk, because Spring 7.1 withholds the headers
 *       until the first chunk.
 *   <li>A malformed body closes the connection, so that it counts as the node's failure. Reactor Netty
 *       reports it with whatever exception the parser threw.
 * </ul>
 */
public final class ResponseHandler extends ChannelInboundHandlerAdapter {

    /** Observes the responses to one request, on the connection's event loop. */
    public interface Listener {

        /** Called for each 1xx response except 101. */
        void onInterimResponse(HttpResponse response);

        /**
         * Called before a 101 response is passed on.
         *
         * @param context of the handler; raw bytes follow the response
         * @return false if the request did not ask for an upgrade, which closes the connection
         */
        boolean onUpgrade(ChannelHandlerContext context);

        /** Called before the head or a part of the content of the final response is passed on. */
        void onResponsePart(HttpObject part);

        /** Called if the connection fails, for example with a reset, before the response is complete. */
        void onConnectionError();
    }

    private @Nullable Listener listener;

    private boolean interim;

    private boolean awaitingContent;

    /** Installs the handler if necessary, and sets the listener for the next response; null for none. */
    public static void watch(ChannelPipeline pipeline, @Nullable Listener listener) {
        ResponseHandler handler = pipeline.get(ResponseHandler.class);
        if (handler == null) {
            handler = new ResponseHandler();
            pipeline.addBefore(NettyPipeline.ReactiveBridge, null, handler);
        }
        handler.listener = listener;
    }

    static boolean isInterim(HttpResponse head) {
        return head.status().codeClass() == HttpStatusClass.INFORMATIONAL && !isUpgrade(head);
    }

    private static boolean isUpgrade(HttpResponse head) {
        return head.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpResponse head) {
            interim = isInterim(head);
            if (!accept(context, head)) {
                reject(context, message);
                return;
            }
        }
        if (interim) {
            ReferenceCountUtil.release(message);
            if (message instanceof LastHttpContent) {
                // The pending read was consumed by the interim response.
                context.read();
            }
        } else if (isMalformedContent(message)) {
            reject(context, message);
        } else {
            awaitingContent =
                    message instanceof HttpResponse head && !(message instanceof HttpContent) && !isUpgrade(head);
            notifyListener(message);
            context.fireChannelRead(message);
        }
    }

    private void notifyListener(Object message) {
        Listener current = listener;
        if (message instanceof LastHttpContent || (message instanceof HttpResponse head && isUpgrade(head))) {
            // An idle pooled connection must not retain its last request.
            listener = null;
        }
        if (current != null && message instanceof HttpObject part) {
            current.onResponsePart(part);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (listener != null) {
            listener.onConnectionError();
        }
        context.fireExceptionCaught(cause);
    }

    private boolean accept(ChannelHandlerContext context, HttpResponse head) {
        Listener current = listener;
        if (interim) {
            if (current != null && head.decoderResult().isSuccess()) {
                current.onInterimResponse(head);
            }
            return true;
        }
        return !isUpgrade(head) || (current != null && current.onUpgrade(context));
    }

    private static void reject(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
        var _ = context.close();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (awaitingContent && context.channel().isActive()) {
            awaitingContent = false;
            context.fireChannelRead(new DefaultHttpContent(Unpooled.EMPTY_BUFFER));
        }
        context.fireChannelReadComplete();
    }

    /** Malformed headers are passed on, so that the attempt fails with their cause. */
    private static boolean isMalformedContent(Object message) {
        return message instanceof LastHttpContent end
                && !(message instanceof HttpResponse)
                && end.decoderResult().isFailure();
    }
}
