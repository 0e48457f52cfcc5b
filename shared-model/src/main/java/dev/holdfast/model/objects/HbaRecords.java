package dev.holdfast.model.objects;

/** The syntax of declared {@code pg_hba.conf} records. Only a server can check their meaning. */
public final class HbaRecords {

    /** One line of printable ASCII with enough fields. Include directives do not match. */
    public static final String PATTERN = "(local|host[a-z]* +[!-~]+)( +[!-~]+){3,40}";

    public static final String MESSAGE =
            "must be one pg_hba.conf record in ASCII, such as \"hostssl all all 10.0.0.0/8 scram-sha-256\"";

    private HbaRecords() {}
}
