package dev.holdfast.agent.backup;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the backup programs on a PostgreSQL node.
 *
 * @param pgbackrest the name or path of the pgBackRest executable, which backups need unless the cluster declares
 *     the built-in engine
 */
@ConfigurationProperties("holdfast.agent.backup")
record BackupToolSettings(@DefaultValue("pgbackrest") String pgbackrest) {}
