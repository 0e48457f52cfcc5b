package dev.holdfast.agent.postgres;

/** Thrown when PostgreSQL or one of its tools fails. The message tells an operator what failed and why. */
public class PostgresException extends Exception {

    private static final long serialVersionUID = 1L;

    public PostgresException(String message) {
        super(message);
    }

    public PostgresException(String message, Throwable cause) {
        super(message, cause);
    }
}
