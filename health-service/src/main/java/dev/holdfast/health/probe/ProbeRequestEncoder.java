package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HttpCheck;
import dev.holdfast.model.network.Endpoint;
import java.util.Map;
import java.util.TreeMap;

/** Encodes the HTTP/1.1 request of a check. */
final class ProbeRequestEncoder {

    private ProbeRequestEncoder() {}

    /** Returns the complete request, which has no body. */
    static byte[] encode(CheckTarget target) {
        HealthCheck check = target.check();
        HttpCheck http = check.http().orElse(HttpCheck.DEFAULT);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Host", check.serverName().orElseGet(() -> hostHeader(target)));
        headers.put("User-Agent", "holdfast-health-check");
        headers.put("Accept", "*/*");
        http.headers().forEach((name, value) -> headers.put(name, value.reveal()));
        check.authorization().ifPresent(secret -> headers.put("Authorization", secret.reveal()));
        StringBuilder request = new StringBuilder(http.method() + " " + requestPath(check) + " HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
        return request.append("\r\n").toString().getBytes(US_ASCII);
    }

    /** Omits the port if it is the scheme's default. */
    private static String hostHeader(CheckTarget target) {
        Endpoint address = target.checkAddress();
        int defaultPort = target.check().type() == CheckType.HTTPS ? 443 : 80;
        return address.port() == defaultPort ? address.urlHost() : address.toString();
    }

    /** Strips the fragment, which is not sent to servers. */
    private static String requestPath(HealthCheck check) {
        int fragment = check.requestPath().indexOf('#');
        return fragment < 0 ? check.requestPath() : check.requestPath().substring(0, fragment);
    }
}
