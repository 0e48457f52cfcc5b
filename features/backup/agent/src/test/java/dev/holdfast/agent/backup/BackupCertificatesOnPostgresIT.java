package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.CertificatesTestBase;
import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.recovery.RecoveryTarget;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
