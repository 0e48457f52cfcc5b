package dev.holdfast.gateway.http.accesslog;

import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Headers;

/** Reports a request that was rejected before it reached the HTTP server. Fire it from the head of the pipeline. */
public final class MalformedRequestEvent {

    final RequestSummary request;
    final HttpResponseStatus status;

    /** Reports an HTTP/1.x request that is rejected with the given status. */
    public MalformedRequestEvent(HttpRequest head, HttpResponseStatus status) {
        // The codec substitutes a full request for a request line that it cannot parse.
        this.request = head instanceof FullHttpRequest
                ? RequestSummary.UNKNOWN
                : new RequestSummary(
                        head.method().name(),
                        head.headers().get(HttpHeaderNames.HOST),
                        head.uri(),
                        head.protocolVersion().text());
        this.status = status;
    }

    /** Reports an HTTP/2 request whose stream is reset. It is logged with status 400. */
    public MalformedRequestEvent(Http2Headers head) {
        this.request = new RequestSummary(head.method(), head.authority(), head.path(), "HTTP/2.0");
        this.status = HttpResponseStatus.BAD_REQUEST;
    }
}
