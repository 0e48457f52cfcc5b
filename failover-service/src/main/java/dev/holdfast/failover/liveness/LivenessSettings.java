package dev.holdfast.failover.liveness;

import dev.holdfast.platform.discovery.ServiceId;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for the checks of Holdfast's own processes.
 *
 * @param redundant the services of which at least two replicas must be discovered; the Helm chart sets it
 */
@ConfigurationProperties("holdfast.failover.liveness")
record LivenessSettings(@DefaultValue List<ServiceId> redundant) {}
