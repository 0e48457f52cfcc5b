package dev.holdfast.agent.config;

import dev.holdfast.model.deployment.HostId;
import jakarta.validation.constraints.NotNull;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/**
 * Settings of the agent of an application host.
 *
 * @param host the ID of the host. Setting it selects the host agent, which rejects the PostgreSQL settings
 * @param stateDirectory the directory for a host agent's instance specs, artifacts and instances; must be on persistent
 *     storage and accessible to the user that runs instances
 * @param runAs the user and group that run instances if a host agent is root. If empty, instances run in a user
 *     namespace, unprivileged but as the owner of root's files
 * @param stopWithAgent whether instances stop with a host agent; the next agent process restarts them
 * @param maximumArtifactSize the largest artifact that a host agent downloads
 * @param downloadTimeout timeout for a host agent to download one artifact
 */
@ConfigurationProperties("holdfast.agent")
@Validated
public record HostSettings(
        @NotNull HostId host,
        @DefaultValue("data/agent") @NotNull Path stateDirectory,
        Optional<String> runAs,
        @DefaultValue("false") boolean stopWithAgent,
        @DefaultValue("1GB") @NotNull DataSize maximumArtifactSize,

        @DefaultValue("10m") @NotNull @DurationMin(seconds = 1) @DurationMax(days = 1)
        Duration downloadTimeout) {}
