package dev.holdfast.platform.client;

import dev.holdfast.api.access.Scope;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.secret.SecretFiles;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/**
 * Creates HTTP clients that always have a connect timeout and a response timeout. The clients for Holdfast's interfaces
 * work with other versions of Holdfast; see {@link PeerJsonConverter}.
 */
public final class HttpClients {

    private final RestClient.Builder builder;
    private final HttpClient http;
    private final Credentials credentials;
    private final Map<Class<?>, ReplicaSelector<String>> selectors = new ConcurrentHashMap<>();
    private final Map<Endpoint, Peer> agents = new ConcurrentHashMap<>();
    private final Map<AgentAddress, AgentAuthentication> authentications = new ConcurrentHashMap<>();

    /**
     * Creates the factory.
     *
     * @param builder is copied for each client
     * @param credentials its token is sent only to control services; gateways and agents receive a token that is derived from it
     */
    public HttpClients(RestClient.Builder builder, Duration connectTimeout, Credentials credentials) {
        this.builder = builder;
        // Do not attempt an HTTP/2 upgrade, which some servers handle incorrectly.
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
        // The JDK's connect timeout includes the handshake, which takes another round trip.
        credentials
                .tls()
                .ifPresent(tls -> client.sslContext(tls.context()).connectTimeout(connectTimeout.multipliedBy(2)));
        this.http = client.build();
        this.credentials = credentials;
    }

    /** Returns a factory with the same credentials, and connections of its own. */
    public HttpClients withConnectTimeout(Duration connectTimeout) {
        return new HttpClients(builder, connectTimeout, credentials);
    }

    /** Returns a client that sends no token. For a server outside Holdfast, use {@link Credentials#NONE}. */
    public RestClient unauthenticatedClient(Duration timeout) {
        return withTimeout(timeout).build();
    }

    /** Returns a client for the HTTP interface of the service at {@code address}. */
    public <T> T newClient(Class<T> api, URI address, Duration timeout) {
        ClientHttpRequestInterceptor authentication = (request, body, execution) -> {
            credentials.token().get().ifPresent(token -> request.getHeaders().setBearerAuth(tokenFor(api, token)));
            return execution.execute(request, body);
        };
        Peer peer = new Peer(System::nanoTime);
        return newClient(api, newBuilder(address, timeout, peer, Optional.empty()), peer, authentication);
    }

    private RestClient.Builder newBuilder(URI address, Duration timeout, Peer peer, Optional<SecretFiles> secrets) {
        PeerJsonConverter json = new PeerJsonConverter(peer, secrets);
        return withTimeout(timeout)
                .baseUrl(address.toString())
                .configureMessageConverters(
                        converters -> converters.registerDefaults().withJsonConverter(json));
    }

    private static <T> T newClient(
            Class<T> api, RestClient.Builder service, Peer peer, ClientHttpRequestInterceptor authentication) {
        service.requestInterceptors(all -> all.addAll(0, List.of(peer, CallHeaders.interceptor(), authentication)));
        return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(service.build()))
                .build()
                .createClient(api);
    }

    /** Returns a thread-safe function that creates one client for each agent, and keeps it. */
    public <T> Function<AgentAddress, T> agentClients(Class<T> api, Duration timeout) {
        return agentClients(api, timeout, Optional.empty());
    }

    /**
     * Returns clients whose requests contain the values of secrets instead of masks and references. A request with an
     * unusable secret file fails with a {@link RestClientException} before it is sent.
     */
    public <T> Function<AgentAddress, T> agentClients(Class<T> api, Duration timeout, SecretFiles secrets) {
        return agentClients(api, timeout, Optional.of(secrets));
    }

    private <T> Function<AgentAddress, T> agentClients(Class<T> api, Duration timeout, Optional<SecretFiles> secrets) {
        Map<AgentAddress, T> clients = new ConcurrentHashMap<>();
        return agent -> clients.computeIfAbsent(agent, _ -> {
            Peer peer = peerOf(agent.endpoint());
            return newClient(
                    api,
                    newBuilder(credentials.urlOf(agent.endpoint()), timeout, peer, secrets)
                            .requestInterceptor(ResponseLimit.of(api)),
                    peer,
                    authentications.computeIfAbsent(
                            agent, _ -> new AgentAuthentication(agent, credentials, System::nanoTime)));
        });
    }

    private Peer peerOf(Endpoint agent) {
        return agents.computeIfAbsent(agent, _ -> new Peer(System::nanoTime));
    }

    /** Returns the agents that these clients have recently called, identified by address. Sends no request. */
    public List<ProcessView> recentAgents(String component, Instant now) {
        return agents.entrySet().stream()
                .flatMap(agent ->
                        agent.getValue().describe(component, agent.getKey().toString(), now).stream())
                .toList();
    }

    /** Returns a client for all replicas of one service. Clients for the same interface share their circuit breakers. */
    public <T> ServiceReplicas<T> replicatedClient(
            Class<T> api, Supplier<List<URI>> addresses, Duration timeout, MeterRegistry meters) {
        return new ServiceReplicas<>(
                clientsByAddress(api, addresses, timeout),
                selectors.computeIfAbsent(api, _ -> ServiceReplicas.newSelector(api.getSimpleName(), meters)));
    }

    /** Returns a thread-safe supplier of immutable snapshots: one client per current address, keyed by base URL. */
    public <T> Supplier<Map<String, T>> clientsByAddress(
            Class<T> api, Supplier<List<URI>> addresses, Duration timeout) {
        return new ClientCache<>(addresses, address -> newClient(api, address, timeout));
    }

    /** A gateway could replay the token that it receives, so that token is valid only for its own API. */
    static String tokenFor(Class<?> api, String serviceToken) {
        return api == GatewayApi.class ? Scope.GATEWAY_STATS.deriveToken(serviceToken) : serviceToken;
    }

    private RestClient.Builder withTimeout(Duration timeout) {
        JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(http);
        requests.setReadTimeout(timeout);
        return builder.clone().requestFactory(requests);
    }
}
