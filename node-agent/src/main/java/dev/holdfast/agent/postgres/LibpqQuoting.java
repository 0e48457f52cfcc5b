package dev.holdfast.agent.postgres;

/** Quotes values for libpq connection strings. */
public final class LibpqQuoting {

    private LibpqQuoting() {}

    public static String quote(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
