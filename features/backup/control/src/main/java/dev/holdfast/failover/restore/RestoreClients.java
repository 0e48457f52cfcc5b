package dev.holdfast.failover.restore;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.platform.store.ClusterStateStore;
import org.springframework.stereotype.Component;

/** The store and the agent clients that restores use. */
@Component
record RestoreClients(ClusterStateStore store, AgentClientFactory agents, ClusterAgentClient survey, JobClient jobs) {}
