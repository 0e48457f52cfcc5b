package dev.holdfast.agent.postgres;

/** Quotes values for libpq connection strings. */
final class LibpqQuoting {

    private LibpqQuoting() {}

    static String quote(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
