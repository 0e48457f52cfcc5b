package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.testing.AzuriteServer;
import dev.holdfast.testing.OptionalTools;
import dev.holdfast.testing.S3Server;
import dev.holdfast.testing.StsServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores with each kind of credential for which there is a local server. */
@Tag("system")
class ObjectStoresOnPostgresIT {

    @TempDir
    Path directory;

    @Test
    void backsUpToAzureWithKeyAndRestoresWithSignature() throws Exception {
        try (AzuriteServer azure = AzuriteServer.start(directory.resolve("azure"))) {
            backUpAndRestore(
                    OptionalTools.pgbackrest(),
                    Map.of("azure", azure.declaration("accountKey", AzuriteServer.ACCOUNT_KEY)),
                    Map.of("azure", azure.declaration("sasToken", AzuriteServer.sasToken())));
        }
    }

    @Test
    void usesS3WithWebIdentity() throws Exception {
        TestPostgresBinaries.requireRoot();
        try (StsServer sts = new StsServer(directory.resolve("sts"));
                S3Server s3 = S3Server.start(directory.resolve("s3"))) {
            Path wrapper = Files.writeString(
                    directory.resolve("pgbackrest"),
                    "#!/bin/sh\n%s exec '%s' \"$@\"\n".formatted(sts.environment(), OptionalTools.pgbackrest()));
            Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
            Path token = Files.writeString(directory.resolve("token"), "the-token");
            Map<String, Object> bucket = new HashMap<>(s3.declaration("/test"));
            bucket.remove("accessKeyId");
            bucket.remove("secretAccessKey");
            bucket.put("caCertificate", bucket.get("caCertificate") + sts.certificate());
            bucket.put("webIdentity", Map.of("roleArn", "arn:aws:iam::1:role/backups", "tokenFile", token.toString()));

            backUpAndRestore(wrapper, Map.of("s3", bucket), Map.of("s3", bucket));

            assertThat(sts.queries())
                    .isNotEmpty()
                    .allSatisfy(query -> assertThat(query)
                            .contains("RoleArn=arn:aws:iam::1:role/backups", "WebIdentityToken=the-token"));
        }
    }

    private void backUpAndRestore(Path pgbackrest, Map<String, Object> writer, Map<String, Object> reader)
            throws Exception {
        BackupLocation location = BackupNode.location(writer);
        try (BackupNode node =
                new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), pgbackrest.toString())) {
            node.create(location).insert(1, 10);
            node.backUp(location, BackupType.FULL);
            node.insert(11, 20);
            node.succeed(location, new JobAction.ArchiveWal());

            node.restore(2, BackupNode.location(reader), LATEST);

            assertThat(node.ledger()).isEqualTo("20/20");
            node.succeed(BackupNode.location(reader), new JobAction.ArchiveWal());
        }
    }
}
