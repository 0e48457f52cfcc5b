package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.ReplicationTls;
import dev.holdfast.model.network.Endpoint;

/** Gives tests in other packages the client that the agent uses. */
public final class PostgresClientAccess {

    private PostgresClientAccess() {}

    public static PostgresClient pooledClient(Endpoint address, String password) {
        return new PostgresClient(address, "holdfast", password, ReplicationTls.DEFAULT).withConnectionPool();
    }
}
