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
 * @param stateDirectory holds instance specs, artifacts and instance directories; must be on persistent storage
 * @param runAs the user that runs instances if the agent is root; empty for a user namespace
 * @param stopWithAgent whether instances stop with the agent; the next agent process restarts them
 * @param maximumArtifactSize per artifact
 * @param downloadTimeout per artifact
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
