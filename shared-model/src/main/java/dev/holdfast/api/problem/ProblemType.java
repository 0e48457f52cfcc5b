package dev.holdfast.api.problem;

/** A kind of error response. {@link ProblemCode} has the built-in types; a feature declares its own with {@link #of}. */
public interface ProblemType {

    /** Returns the HTTP status. */
    int status();

    /** Returns the code as it appears in responses, such as {@code stale-version}. Clients depend on it. */
    String code();

    /** Returns a summary that is the same for every occurrence. */
    String title();

    static ProblemType of(int status, String code, String title) {
        record Declared(int status, String code, String title) implements ProblemType {}
        return new Declared(status, code, title);
    }
}
