package dev.holdfast.gateway.http.stage;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebExchangeDecorator;

/**
 * A request that the gateway derives from a client's request, on the client's behalf or for its own purposes. Its
 * outcome affects the client's exchange only through its {@link SubrequestResponse}.
 */
public final class Subrequest extends ServerWebExchangeDecorator {

    private static final String ATTRIBUTE = Subrequest.class.getName();

    private final Map<String, Object> attributes = new ConcurrentHashMap<>();
    private final ServerHttpRequest request;
    private final SubrequestResponse response;

    public Subrequest(ServerWebExchange original, ServerHttpRequest request, SubrequestResponse response) {
        super(original);
        this.request = request;
        this.response = response;
        this.attributes.put(ATTRIBUTE, this);
    }

    /** Returns the subrequest that {@code exchange} is or decorates, or null for a client's own exchange. */
    public static @Nullable Subrequest of(ServerWebExchange exchange) {
        return exchange.getAttribute(ATTRIBUTE);
    }

    /** Returns whether a client is currently waiting for the response. */
    public boolean isAwaited() {
        return response.isAwaited();
    }

    /** Returns whether a client receives the response or the failure. */
    public boolean isForClient() {
        return response.isForClient();
    }

    /** Returns whether this is a mirrored request, which has one attempt and does not add to the retry budget. */
    public boolean isMirrored() {
        return response.isMirrored();
    }

    /**
     * Modifies the headers that this client sees, if it receives the response. The response itself is unchanged,
     * because it may be cached and served to other clients.
     */
    public void modifyClientHeaders(Consumer<HttpHeaders> change) {
        response.modifyClientHeaders(change);
    }

    @Override
    public Map<String, Object> getAttributes() {
        return attributes;
    }

    @Override
    public ServerHttpRequest getRequest() {
        return request;
    }

    @Override
    public ServerHttpResponse getResponse() {
        return response;
    }
}
