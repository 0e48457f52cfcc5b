package dev.holdfast.platform.client;

import dev.holdfast.api.access.Scope;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.agent.ClockApi;
import dev.holdfast.api.agent.ObjectsApi;
import dev.holdfast.api.backup.BackupAgentApi;
import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.upgrade.UpgradeAgentApi;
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
import java.util.function.Supplier;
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

    /** The interfaces that gateways and agents serve. */
    private static final Map<Class<?>, Scope> AUDIENCES = Map.ofEntries(
            Map.entry(GatewayApi.class, Scope.GATEWAY_STATS),
            Map.entry(AgentApi.class, Scope.NODE_CONTROL),
            Map.entry(AgentStreamApi.class, Scope.NODE_CONTROL),
            Map.entry(BackupAgentApi.class, Scope.NODE_CONTROL),
            Map.entry(ClockApi.class, Scope.NODE_CONTROL),
            Map.entry(ObjectsApi.class, Scope.NODE_CONTROL),
            Map.entry(UpgradeAgentApi.class, Scope.NODE_CONTROL),
            Map.entry(HostApi.class, Scope.HOST_CONTROL));

    private final RestClient.Builder builder;
    private final HttpClient http;
    private final Credentials credentials;
    private final Map<Class<?>, ReplicaSelector<String>> selectors = new ConcurrentHashMap<>();
    private final Map<Endpoint, Peer> agents = new ConcurrentHashMap<>();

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

    /** Returns a client that sends no token. For a server outside Holdfast, use {@link Credentials#NONE}. */
    public RestClient unauthenticatedClient(Duration timeout) {
        return withTimeout(timeout).build();
    }

    /** Returns a client for the HTTP interface of the service at {@code address}. */
    public <T> T newClient(Class<T> api, URI address, Duration timeout) {
        return newClient(api, address, timeout, new Peer(System::nanoTime), Optional.empty());
    }

    private <T> T newClient(Class<T> api, URI address, Duration timeout, Peer peer, Optional<SecretFiles> secrets) {
        PeerJsonConverter json = new PeerJsonConverter(peer, secrets);
        RestClient.Builder service = withTimeout(timeout)
                .baseUrl(address.toString())
                .requestInterceptors(interceptors -> interceptors.addAll(0, List.of(peer, CallHeaders.interceptor())))
                .configureMessageConverters(
                        converters -> converters.registerDefaults().withJsonConverter(json));
        service.requestInitializer(request -> credentials
                .token()
                .get()
                .ifPresent(token -> request.getHeaders().setBearerAuth(tokenFor(api, token))));
        return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(service.build()))
                .build()
                .createClient(api);
    }

    /** Returns a client for the HTTP interface of the agent at {@code agent}. */
    public <T> T agentClient(Class<T> api, Endpoint agent, Duration timeout) {
        return newClient(api, credentials.urlOf(agent), timeout, peerOf(agent), Optional.empty());
    }

    /**
     * Returns a client for an agent whose requests contain the values of secrets instead of masks and references. A
     * request with an unusable secret file fails with a {@link RestClientException} before it is sent.
     */
    public <T> T agentClient(Class<T> api, Endpoint agent, Duration timeout, SecretFiles secrets) {
        return newClient(api, credentials.urlOf(agent), timeout, peerOf(agent), Optional.of(secrets));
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

    /** A gateway or agent could replay the token that it receives, so that token is valid only for its own API. */
    static String tokenFor(Class<?> api, String serviceToken) {
        Scope audience = AUDIENCES.get(api);
        return audience == null ? serviceToken : audience.deriveToken(serviceToken);
    }

    private RestClient.Builder withTimeout(Duration timeout) {
        JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(http);
        requests.setReadTimeout(timeout);
        return builder.clone().requestFactory(requests);
    }
}
