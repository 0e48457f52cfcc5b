package dev.holdfast.agent.postgres;

import java.util.Locale;

/** The roles of Holdfast's own connections. They have no password, and accept only certificates. See ADR 67. */
public enum InternalRole {
    /** The agents' queries, clones, rewinds and backups, which read the server's files. */
    AGENT(true, true),
    /** Streaming replication and slot synchronization. */
    REPLICATION(false, true),
    /** SQL health checks; a member of {@code pg_monitor}. */
    MONITOR(false, false),
    /** The control services, if this cluster is their store. */
    STORE(false, false);

    private final boolean superuser;
    private final boolean replication;

    InternalRole(boolean superuser, boolean replication) {
        this.superuser = superuser;
        this.replication = replication;
    }

    /** Returns the name in PostgreSQL, which needs no quoting. */
    public String roleName() {
        return "holdfast_" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns a one-line statement that gives the existing role its attributes. */
    public String alterStatement() {
        return "ALTER ROLE " + roleName() + (superuser ? " SUPERUSER" : " NOSUPERUSER")
                + (replication ? " REPLICATION" : " NOREPLICATION") + " LOGIN PASSWORD NULL CONNECTION LIMIT -1";
    }

    /** Returns a condition on {@code pg_authid} that holds after {@link #alterStatement}. */
    public String catalogCondition() {
        return "rolname = '" + roleName() + "' AND rolsuper = " + superuser + " AND rolreplication = " + replication
                + " AND rolcanlogin AND rolpassword IS NULL AND rolconnlimit = -1";
    }
}
