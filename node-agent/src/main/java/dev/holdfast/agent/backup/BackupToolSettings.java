package dev.holdfast.agent.backup;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the backup programs on a PostgreSQL node.
 *
 * @param pgbackrest the name or path of the pgBackRest executable. If it is empty, not installed or too old for the
 *     server, only full backups to an unencrypted directory are available
 */
@ConfigurationProperties("holdfast.agent.backup")
record BackupToolSettings(@DefaultValue("pgbackrest") String pgbackrest) {}
