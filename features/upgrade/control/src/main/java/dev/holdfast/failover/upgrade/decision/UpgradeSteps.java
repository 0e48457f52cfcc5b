package dev.holdfast.failover.upgrade.decision;

/** The kinds of the steps of an upgrade, in the order in which they first run. */
public final class UpgradeSteps {

    public static final String PREPARE = "prepare-source";
    public static final String COPY_SCHEMA = "copy-schema";
    public static final String COPY_DATA = "copy-data";
    public static final String ANALYZE = "analyze";
    public static final String AWAIT_STANDBYS = "await-standbys";
    public static final String BACK_UP = "back-up";
    public static final String COMPARE = "compare";
    public static final String AWAIT_APPROVAL = "await-approval";
    public static final String CATCH_UP = "catch-up";
    public static final String CUTOVER = "cutover";
    public static final String ROLLBACK = "rollback";
    public static final String FOLLOW = "follow";
    public static final String CLEAN_UP_SERVING = "clean-up-serving";
    public static final String CLEAN_UP_SUBSCRIBER = "clean-up-subscriber";

    private UpgradeSteps() {}
}
