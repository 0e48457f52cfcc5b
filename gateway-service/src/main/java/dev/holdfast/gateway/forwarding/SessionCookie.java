package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.SessionToken;
import dev.holdfast.model.traffic.StickyCookie;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** Reads and sets the sticky cookie, which pins a client's requests to one node or region. */
final class SessionCookie {

    /** Makes browsers discard the cookie when they close. */
    private static final Duration BROWSER_SESSION = Duration.ofSeconds(-1);

    private SessionCookie() {}

    /** Returns the {@link SessionToken} in the request's cookie, or null if there is none. */
    static @Nullable String readToken(ForwardedRequest request) {
        StickyCookie settings = cookieSettings(request);
        if (settings == null) {
            return null;
        }
        HttpCookie sent = request.exchange().getRequest().getCookies().getFirst(cookieName(settings, request));
        return sent == null ? null : sent.getValue();
    }

    /** Pins the client to the node that responded, unless the cookie already identifies that node. */
    static void setIfChanged(ForwardedRequest request, Attempt attempt) {
        StickyCookie settings = cookieSettings(request);
        if (settings == null) {
            return;
        }
        String token = SessionToken.of(request.cluster().id(), settings.scope(), attempt.target());
        if (token.equals(readToken(request))) {
            return;
        }
        ResponseCookie cookie = ResponseCookie.from(cookieName(settings, request), token)
                .path("/")
                .maxAge(settings.maxAge().orElse(BROWSER_SESSION))
                .httpOnly(true)
                .sameSite("Lax")
                .secure(isHttps(request.exchange().getRequest()))
                .build();
        request.modifyClientHeaders(headers -> headers.add(HttpHeaders.SET_COOKIE, cookie.toString()));
    }

    private static @Nullable StickyCookie cookieSettings(ForwardedRequest request) {
        return request.settings().balancing().stickyCookie().orElse(null);
    }

    /** Routes with different node selectors use different cookies, so that they do not overwrite each other's node. */
    private static String cookieName(StickyCookie settings, ForwardedRequest request) {
        return request.route().nodes().isEmpty()
                ? settings.name()
                : settings.name() + "-"
                        + Integer.toHexString(request.route().nodes().hashCode());
    }

    /** A client that spoofs the header only receives a cookie that its own browser may not send back. */
    private static boolean isHttps(ServerHttpRequest request) {
        return "https".equals(request.getURI().getScheme())
                || "https".equalsIgnoreCase(request.getHeaders().getFirst("X-Forwarded-Proto"));
    }
}
