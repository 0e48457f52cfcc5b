package dev.holdfast.cli.exit;

/** An expected failure. The command prints the message without a stack trace, and exits with the code. */
public final class CommandException extends RuntimeException {

    private final ExitCode exitCode;
    private final String message;

    public CommandException(ExitCode exitCode, String message) {
        this.exitCode = exitCode;
        this.message = message;
    }

    public CommandException(ExitCode exitCode, String message, Throwable cause) {
        super(cause);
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

    @Override
    public String getMessage() {
        return message;
    }
}
