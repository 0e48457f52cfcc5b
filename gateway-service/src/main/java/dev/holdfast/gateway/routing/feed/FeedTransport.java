package dev.holdfast.gateway.routing.feed;

import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.version.Version;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.Credentials;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import tools.jackson.databind.ObjectReader;

/**
 * Sends polls to control services. It uses blocking I/O, so that parsing a snapshot never occupies an event loop.
 * Thread-safe.
 */
public final class FeedTransport {

    private static final int MAX_ERROR_BYTES = 4096;
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;

    private final Supplier<List<URI>> addresses;
    private final Credentials credentials;
    private final boolean filters;

    /** Ignores unknown fields, because control services may be upgraded before gateways. */
    private final ObjectReader reader = HoldfastJson.tolerantMapper().readerFor(RoutingUpdate.class);

    /**
     * Creates the transport.
     *
     * @param addresses supplies the current base URLs of the control services, in order of preference
     * @param credentials the gateway's token and certificate
     * @param filters whether to request the filters of routes, which can contain secrets
     */
    public FeedTransport(Supplier<List<URI>> addresses, Credentials credentials, boolean filters) {
        this.addresses = addresses;
        this.credentials = credentials;
        this.filters = filters;
    }

    /** A response with an error status. */
    static final class ErrorResponseException extends IOException {

        private static final long serialVersionUID = 1L;

        ErrorResponseException(String message) {
            super(message);
        }
    }

    List<URI> addresses() {
        return addresses.get();
    }

    /**
     * Sends one poll, and passes each update of the response to {@code receiver} until that returns false. The timeout
     * applies to each read, so a large snapshot or a stream may take longer.
     *
     * @throws SocketTimeoutException only if the replica accepted the connection
     */
    void send(URI address, RoutingPoll poll, Duration timeout, Predicate<RoutingUpdate> receiver) throws IOException {
        URI url = URI.create(address.toString().replaceFirst("/+$", "") + RoutingUpdate.PATH + "?" + poll.query()
                + (filters ? "" : "&filters=false"));
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "application/x-ndjson, application/json");
        connection.setRequestProperty(Version.HEADER, Version.CURRENT.value());
        credentials.token().get().ifPresent(token -> connection.setRequestProperty("Authorization", "Bearer " + token));
        if (connection instanceof HttpsURLConnection https) {
            credentials.tls().ifPresent(tls -> https.setSSLSocketFactory(tls.socketFactory()));
        }
        try {
            connection.connect();
        } catch (SocketTimeoutException e) {
            throw new ConnectException(e.getMessage());
        }
        int status = connection.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            try (InputStream body = connection.getErrorStream()) {
                byte[] problem = body == null ? new byte[0] : body.readNBytes(MAX_ERROR_BYTES);
                throw new ErrorResponseException(
                        CallFailures.describe(status, new String(problem, StandardCharsets.UTF_8)));
            }
        }
        try (BufferedReader body =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            readUpdates(body, receiver);
        }
    }

    /** Each line is an update. An empty line repeats the previous one. */
    private void readUpdates(BufferedReader body, Predicate<RoutingUpdate> receiver) throws IOException {
        RoutingUpdate update = reader.readValue(Objects.requireNonNullElse(body.readLine(), ""));
        while (receiver.test(update)) {
            String line = body.readLine();
            if (line == null) {
                return;
            }
            update = line.isEmpty() ? update : reader.readValue(line);
        }
    }
}
