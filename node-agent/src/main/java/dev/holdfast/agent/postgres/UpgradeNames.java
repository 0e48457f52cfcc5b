package dev.holdfast.agent.postgres;

/** The names of the objects that a major upgrade creates in PostgreSQL. They need no quoting. */
public final class UpgradeNames {

    /** The name of the role, and of the schema, the publication and the subscription in each database. */
    public static final String NAME = "holdfast_upgrade";

    /** The start of the names of replication slots. Those of standbys start with {@code holdfast_}. */
    public static final String SLOT_PREFIX = "upgrade_holdfast_";

    private UpgradeNames() {}
}
