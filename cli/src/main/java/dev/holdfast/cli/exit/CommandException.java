package dev.holdfast.cli.exit;

/** An expected failure. The command prints the message without a stack trace, and exits with the code. */
public final class CommandException extends RuntimeException {

    private final ExitCode exitCode;
    private final String message;
    private final int status;
    private final String problemCode;

    public CommandException(ExitCode exitCode, String message) {
        this(exitCode, message, 0, "");
    }

    /** Creates the failure for an error response. */
    public CommandException(ExitCode exitCode, String message, int status, String problemCode) {
        this.exitCode = exitCode;
        this.message = message;
        this.status = status;
        this.problemCode = problemCode;
    }

    public CommandException(ExitCode exitCode, String message, Throwable cause) {
        super(cause);
        this.status = 0;
        this.problemCode = "";
        this.exitCode = exitCode;
        this.message = message;
    }

    /** Creates a failure that the user corrects by changing the arguments, a file or the environment. */
    public static CommandException usage(String message) {
        return new CommandException(ExitCode.USAGE, message);
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /** Returns the HTTP status of the error response; 0 if there was none. */
    public int status() {
        return status;
    }

    /** Returns the code of the problem document, such as {@code route-taken}; empty if there was none. */
    public String problemCode() {
        return problemCode;
    }

    @Override
    public String getMessage() {
        return message;
    }
}
