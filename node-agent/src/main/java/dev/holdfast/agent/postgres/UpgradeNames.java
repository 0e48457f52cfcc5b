package dev.holdfast.agent.postgres;

import dev.holdfast.model.postgres.ReplicationSlot;

/** The names of the objects that a major upgrade creates in PostgreSQL. They need no quoting. */
public final class UpgradeNames {

    /** The name of the role, and of the schema, the publication and the subscription in each database. */
    public static final String NAME = "holdfast_upgrade";

    /** The start of the names of replication slots. */
    public static final String SLOT_PREFIX = ReplicationSlot.UPGRADE_PREFIX;

    private UpgradeNames() {}
}
