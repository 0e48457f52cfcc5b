package dev.holdfast.gateway.http.accesslog;

import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.gateway.http.stage.Subrequest;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.Route;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.web.server.ServerWebExchange;
import tools.jackson.core.JsonGenerator;

/**
 * Collects the fields of one line. Values that the client controls are truncated, which bounds the size of an entry.
 * The public methods may be called from any thread; the others run on the client's event loop until the entry is queued.
 */
public final class AccessLogEntry {

    static final String ATTRIBUTE = AccessLogEntry.class.getName();

    /** The conventional status of a request whose connection closed before a response was sent. */
    private static final int NO_RESPONSE = 499;

    private static final int MAX_METHOD = 32;
    private static final int MAX_HOST = 260;
    private static final int MAX_PATH = 1024;

    private final long epochMillis;
    private final long startedAt;
    private final @Nullable InetAddress client;

    private @Nullable String method;
    private @Nullable String host;
    private @Nullable String path;
    private @Nullable String protocol;
    private @Nullable String traceId;
    private int status = NO_RESPONSE;
    private long bytes;
    private long firstByteNanos = -1;
    private long durationNanos;
    private boolean aborted;

    private volatile @Nullable Route route;
    private volatile @Nullable String cluster;
    private volatile @Nullable String node;
    private volatile int attempts;
    private volatile long nodeNanos = -1;
    private volatile @Nullable String problem;

    AccessLogEntry(long epochMillis, long startedAt, @Nullable SocketAddress client) {
        this.epochMillis = epochMillis;
        this.startedAt = startedAt;
        this.client = client instanceof InetSocketAddress socket ? socket.getAddress() : null;
    }

    /** Returns the entry of the client that waits for this exchange, or null if none does or the log is disabled. */
    public static @Nullable AccessLogEntry of(ServerWebExchange exchange) {
        Subrequest subrequest = Subrequest.of(exchange);
        if (subrequest == null) {
            return exchange.getAttribute(ATTRIBUTE);
        }
        return subrequest.isAwaited() ? of(subrequest.getDelegate()) : null;
    }

    /** Records the matched route and its cluster, if the exchange is logged. */
    public static void recordRoute(ServerWebExchange exchange, RouteMatch match) {
        AccessLogEntry entry = of(exchange);
        if (entry != null) {
            entry.route = match.route();
            entry.cluster = match.cluster().id().value();
        }
    }

    /** Records the start of an attempt. Concurrent calls are allowed. */
    public synchronized void recordAttempt(NodeId target) {
        attempts++;
        if (nodeNanos < 0) {
            node = target.value();
        }
    }

    /** Records the attempt whose response was selected, and the nanoseconds from its start to the response headers. */
    public void recordNodeResponse(NodeId target, long nanos) {
        nodeNanos = nanos;
        node = target.value();
    }

    /** Records an error of the gateway itself. */
    public void recordProblem(ProblemType type) {
        problem = type.code();
    }

    /** Omits the query, absolute targets and hosts with user information, which may contain credentials. */
    void recordRequest(RequestSummary request) {
        method = truncate(request.method(), MAX_METHOD);
        CharSequence authority = request.host();
        host = authority == null || authority.toString().contains("@") ? null : truncate(authority, MAX_HOST);
        protocol = truncate(request.protocol(), MAX_METHOD);
        String target = truncate(request.target(), MAX_PATH);
        if (target != null && target.startsWith("/")) {
            int query = target.indexOf('?');
            path = query < 0 ? target : target.substring(0, query);
        }
    }

    void recordTrace(@Nullable String traceparent) {
        traceId = TraceParent.traceId(traceparent);
    }

    void recordStatus(int code, long now) {
        status = code;
        firstByteNanos = now - startedAt;
    }

    void recordEnd(long bodyBytes, boolean complete, long now) {
        bytes = bodyBytes;
        aborted = !complete;
        durationNanos = now - startedAt;
    }

    private static @Nullable String truncate(@Nullable CharSequence value, int max) {
        return value == null
                ? null
                : value.subSequence(0, Math.min(value.length(), max)).toString();
    }

    void writeTo(JsonGenerator json) {
        Route matched = route;
        json.writeStartObject();
        writeText(json, "log", "access");
        writeText(json, "time", Instant.ofEpochMilli(epochMillis).toString());
        writeText(json, "client", client == null ? null : NetUtil.toAddressString(client));
        writeText(json, "method", method);
        writeText(json, "host", host);
        writeText(json, "path", path);
        writeText(json, "protocol", protocol);
        json.writeNumberProperty("status", status);
        json.writeNumberProperty("bytes", bytes);
        writeText(json, "route", matched == null ? null : matched.name());
        writeText(json, "cluster", cluster);
        writeText(json, "node", node);
        json.writeNumberProperty("attempts", attempts);
        writeMillis(json, "nodeMs", nodeNanos);
        writeMillis(json, "firstByteMs", firstByteNanos);
        writeMillis(json, "durationMs", durationNanos);
        writeText(json, "traceId", traceId);
        writeText(json, "problem", status == NO_RESPONSE ? null : problem);
        if (aborted) {
            json.writeBooleanProperty("aborted", true);
        }
        json.writeEndObject();
    }

    private static void writeText(JsonGenerator json, String name, @Nullable String value) {
        if (value != null) {
            json.writeStringProperty(name, value);
        }
    }

    private static void writeMillis(JsonGenerator json, String name, long nanos) {
        if (nanos >= 0) {
            json.writeNumberProperty(name, TimeUnit.NANOSECONDS.toMicros(nanos) / 1000.0);
        }
    }
}
