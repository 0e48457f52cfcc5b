package dev.holdfast.client;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/** Creates HTTP clients that always have a connect timeout and a response timeout. */
public final class HttpClients {

    private final RestClient.Builder builder;
    private final HttpClient http;
    private final Optional<String> serviceToken;

    /**
     * Creates the factory.
     *
     * @param builder is copied for each client
     * @param serviceToken sent only to other Holdfast services
     */
    public HttpClients(RestClient.Builder builder, Duration connectTimeout, Optional<String> serviceToken) {
        this.builder = builder;
        // Do not attempt an HTTP/2 upgrade, which some servers handle incorrectly.
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(connectTimeout)
                .build();
        this.serviceToken = serviceToken;
    }

    /** Returns a client that sends no credentials and can be used for any server. */
    public RestClient unauthenticated(Duration timeout) {
        return withTimeout(timeout).build();
    }

    /** Returns a client for the HTTP interface of the service at {@code address}. */
    public <T> T service(Class<T> api, URI address, Duration timeout) {
        RestClient.Builder service =
                withTimeout(timeout).baseUrl(address.toString()).requestInterceptor(CallHeaders.interceptor());
        serviceToken.ifPresent(token -> service.defaultHeader(HttpHeaders.AUTHORIZATION, "Bearer " + token));
        return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(service.build()))
                .build()
                .createClient(api);
    }

    /** Returns a client for all replicas of one service. */
    public <T> ServiceReplicas<T> replicas(Class<T> api, Supplier<List<URI>> addresses, Duration timeout) {
        return new ServiceReplicas<>(byAddress(api, addresses, timeout));
    }

    /** Returns a thread-safe supplier of immutable snapshots: one client per current address, keyed by base URL. */
    public <T> Supplier<Map<String, T>> byAddress(Class<T> api, Supplier<List<URI>> addresses, Duration timeout) {
        return new ClientCache<>(addresses, address -> service(api, address, timeout));
    }

    private RestClient.Builder withTimeout(Duration timeout) {
        JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(http);
        requests.setReadTimeout(timeout);
        return builder.clone().requestFactory(requests);
    }
}
