package dev.holdfast.model.objects;

import java.util.Locale;
import java.util.Set;

/** The rules for the names of declared roles, databases and extensions. Names are case-sensitive. */
public final class ObjectNames {

    /** PostgreSQL truncates longer identifiers. */
    public static final String PATTERN = "[A-Za-z0-9_][A-Za-z0-9_.@-]{0,62}";

    public static final String MESSAGE = "must be 1 to 63 letters, digits or any of _.@- and not start with any of .@-";

    private ObjectNames() {}

    /** Returns whether the role belongs to Holdfast, so that it can be neither declared nor granted. */
    public static boolean isHoldfastRole(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.equals("holdfast") || lower.startsWith("holdfast_");
    }

    /** Returns whether PostgreSQL refuses to create a role with this name. */
    public static boolean isReservedByPostgres(String name) {
        return name.startsWith("pg_") || Set.of("public", "none").contains(name);
    }
}
