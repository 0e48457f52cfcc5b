package dev.holdfast.region.deployment.host;

import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.signal.ProcessSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Creates and caches one HTTP client per host agent address. */
public final class HostAgentClients implements ProcessSource {

    private final HttpClients clients;
    private final Duration responseTimeout;
    private final SecretFiles secrets;
    private final Map<Endpoint, HostApi> agents = new ConcurrentHashMap<>();

    public HostAgentClients(HttpClients clients, Duration responseTimeout, SecretFiles secrets) {
        this.clients = clients;
        this.secrets = secrets;
        this.responseTimeout = responseTimeout;
    }

    public HostApi clientFor(Endpoint agent) {
        return agents.computeIfAbsent(
                agent, address -> clients.agentClient(HostApi.class, address, responseTimeout, secrets));
    }

    @Override
    public List<ProcessView> processes(Instant now) {
        return clients.recentAgents(ProcessView.HOST_AGENT, now);
    }
}
