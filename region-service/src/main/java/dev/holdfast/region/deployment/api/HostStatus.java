package dev.holdfast.region.deployment.api;

import dev.holdfast.api.Condition;
import dev.holdfast.model.id.Revision;
import java.util.List;

/**
 * The observed state of a host.
 *
 * @param observedVersion the version from which this status was computed
 * @param conditions {@code HEALTHY}: whether every enabled instance on the host is healthy. It does not show whether
 *     the agent is reachable
 * @param instances the number of instances that run, or are about to run, on the host
 */
public record HostStatus(Revision observedVersion, List<Condition> conditions, int instances) {}
