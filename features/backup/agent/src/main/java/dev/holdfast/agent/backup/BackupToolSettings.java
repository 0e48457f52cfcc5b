package dev.holdfast.agent.backup;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings of the backup programs on a PostgreSQL node.
 *
 * @param pgbackrest the name or path of the pgBackRest executable, which backups need unless the cluster declares
 *     the built-in engine
 * @param previewPort the port on which a paused restore serves its copy. With 0, or if the port is in use, a free port
 *     is chosen
 */
@Validated
@ConfigurationProperties("holdfast.agent.backup")
record BackupToolSettings(
        @DefaultValue("pgbackrest") String pgbackrest,
        @DefaultValue("0") @Min(0) @Max(65_535) int previewPort) {}
