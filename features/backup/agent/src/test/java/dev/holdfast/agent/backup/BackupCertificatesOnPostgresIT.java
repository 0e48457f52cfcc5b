package dev.holdfast.agent.backup;

import dev.holdfast.agent.CertificatesTestBase;
import dev.holdfast.agent.TestPostgresBinaries;


import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.platform.tls.PemSocketFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups and restores by an agent that manages a certificate. */
@Tag("system")
class BackupCertificatesOnPostgresIT extends CertificatesTestBase {

    @Test
    void backsUpWithItsCertificateAndRestoresABackupThatHasNoInternalRoles() throws Exception {
        BackupLocation location = BackupNode.location(Map.of(
                "directory", Files.createDirectory(directory.resolve("backups")).toString()));
        BackupNode node = new BackupNode("db-1", directory, TestPostgresBinaries.installedOrSkip(), "pgbackrest");
        agents.add(node.agent);
        node.create(location).backUp(location, BackupType.FULL);
        node.insert(1, 3);
        node.agent.sql("SELECT pg_create_restore_point('before-roles')");
        node.insert(4, 5);
        node.agent.stopAgent();
        secure(node.agent).start();
        await().until(() -> node.agent
                .sql("SELECT to_regrole('holdfast_monitor') IS NOT NULL")
                .equals("t"));
        node.configure(location);
        node.succeed(location, new JobAction.ArchiveWal());
        node.restore(2, location, RecoveryTarget.LATEST.withRestorePoint(Optional.of("before-roles")));

        assertThat(query(node.agent, login("holdfast_agent", node.agent.directory), "SELECT count(*) FROM ledger"))
                .isEqualTo("3");
        node.backUp(location, BackupType.FULL);
    }
}
