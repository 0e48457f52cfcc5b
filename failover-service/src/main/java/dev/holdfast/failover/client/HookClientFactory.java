package dev.holdfast.failover.client;

import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.secret.SecretFiles;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/**
 * Creates HTTP clients for external servers.
 *
 * @param secrets supplies the credentials that declarations give for those servers
 */
public record HookClientFactory(Function<Duration, RestClient> clients, SecretFiles secrets) {

    /**
     * Starts a POST request with a JSON body. The timeout includes reading the response body.
     *
     * @throws IllegalArgumentException if the URL is invalid
     * @throws SecretFileException if {@code authorization} refers to an unusable file
     */
    public RestClient.RequestBodySpec post(String url, Optional<Secret> authorization, Duration timeout) {
        return clients.apply(timeout)
                .post()
                .uri(URI.create(url))
                .headers(headers -> authorization.ifPresent(
                        secret -> headers.set(HttpHeaders.AUTHORIZATION, secrets.revealHeader(secret))))
                .contentType(MediaType.APPLICATION_JSON);
    }
}
