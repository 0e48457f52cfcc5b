package dev.holdfast.agent.postgres;

/** Quotes values for libpq connection strings. */
final class LibpqQuoting {

    private LibpqQuoting() {}

    static String quoted(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
