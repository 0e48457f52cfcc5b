package dev.holdfast.region.deployment.host;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.host.HostApi;
import dev.holdfast.api.version.ProcessView;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.signal.ProcessSource;
import dev.holdfast.region.model.deployment.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Creates and caches one HTTP client per host agent address. */
public final class HostAgentClients implements ProcessSource {

    private final HttpClients clients;
    private final Function<AgentAddress, HostApi> agents;

    public HostAgentClients(HttpClients clients, Duration responseTimeout, SecretFiles secrets) {
        this.clients = clients;
        this.agents = clients.agentClients(HostApi.class, responseTimeout, secrets);
    }

    public HostApi clientFor(Host host) {
        return agents.apply(new AgentAddress.OfHost(host.id(), host.agent()));
    }

    @Override
    public List<ProcessView> processes(Instant now) {
        return clients.recentAgents(ProcessView.HOST_AGENT, now);
    }
}
