package dev.holdfast.failover.upgrade;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.store.ResourceType;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** The password with which the clusters of an upgrade connect to each other. It is deleted when the upgrade ends. */
@RecordBuilder
public record UpgradePassword(ClusterId source, Secret password, Revision version)
        implements UpgradePasswordBuilder.With {

    static final ResourceType<UpgradePassword> TYPE = ResourceType.of(
                    "upgrade-password",
                    UpgradePassword.class,
                    stored -> List.of(stored.source()),
                    UpgradePassword::version,
                    UpgradePassword::withVersion)
            .ownedByCluster(UpgradePassword::source);
}
