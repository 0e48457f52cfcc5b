package dev.holdfast.health.publication;

import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresStoreFixture;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ObserverRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

@Tag("system")
class PublishingOnPostgresIT extends PublishingContract {

    private PostgresStoreFixture postgres;

    @BeforeEach
    void open() {
        postgres = PostgresStoreFixture.open(PostgresForTests.freshDatabase(), "holdfast.store.observer-ttl=10m");
    }

    @AfterEach
    void closeStore() {
        close();
        postgres.close();
    }

    @Override
    ClusterStateStore store() {
        return postgres.store();
    }

    @Override
    ObserverRegistry registry() {
        return postgres.observers();
    }
}
