package dev.holdfast.cli.api;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A public client of an OpenID Connect provider, for the device authorization grant (RFC 8628). Every method throws
 * {@link CommandException} if the provider cannot be reached.
 *
 * @param sockets verifies the gateway's certificate, and the provider's if the JDK's authorities do not
 */
public record IdentityProvider(Optional<SSLSocketFactory> sockets) {

    private static final int TIMEOUT_MILLIS = 15_000;
    private static final Pattern SECURE =
            Pattern.compile("https://.*|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?(/.*)?");

    /** Returns the {@code issuer}, {@code clientId} and {@code scope} with which users of a gateway sign in. */
    public JsonNode settingsOf(String server) {
        JsonNode settings = exchange(server + "/login.json", Optional.empty());
        if (!settings.hasNonNull("issuer")) {
            throw CommandException.usage(server + " has no OpenID Connect provider with a client-id; use a token");
        }
        return settings;
    }

    /** Returns the provider's metadata. */
    public JsonNode discover(String issuer) {
        return exchange(
                requireSecure(issuer).replaceFirst("/$", "") + "/.well-known/openid-configuration", Optional.empty());
    }

    /** Posts a form, and returns the response, which has {@code error} if the provider has rejected it. */
    public JsonNode post(String url, Map<String, String> form) {
        return exchange(
                requireSecure(url),
                Optional.of(form.entrySet().stream()
                        .map(field ->
                                field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&"))));
    }

    /** Returns the error of a response as one line. */
    public static String errorOf(JsonNode response) {
        return (Json.text(response, "error") + " " + Json.text(response, "error_description")).strip();
    }

    private static String requireSecure(String url) {
        if (!SECURE.matcher(url).matches()) {
            throw CommandException.usage("the provider's URLs must use https (got " + url + ")");
        }
        return url;
    }

    private JsonNode exchange(String url, Optional<String> form) {
        try {
            try {
                return send(url, form, Optional.empty());
            } catch (SSLHandshakeException e) {
                return send(url, form, Optional.of(sockets.orElseThrow(() -> e)));
            }
        } catch (IOException | JacksonException | IllegalArgumentException e) {
            throw new CommandException(
                    ExitCode.UNAVAILABLE,
                    "no valid response from " + url + " (" + e.getClass().getSimpleName() + ")",
                    e);
        }
    }

    private static JsonNode send(String url, Optional<String> form, Optional<SSLSocketFactory> trust)
            throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        trust.ifPresent(factory -> ((HttpsURLConnection) connection).setSSLSocketFactory(factory));
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "application/json");
        if (form.isPresent()) {
            connection.setDoOutput(true);
            try (OutputStream body = connection.getOutputStream()) {
                body.write(form.get().getBytes(StandardCharsets.UTF_8));
            }
        }
        InputStream error =
                connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST ? connection.getErrorStream() : null;
        try (InputStream body = error == null ? connection.getInputStream() : error) {
            return Json.parse(new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
