package dev.holdfast.cli.exit;

/** The exit codes of the command. Scripts depend on them, so codes are only ever added. */
public enum ExitCode {
    OK(0, "Success."),
    DIFFERENT(1, "`diff` found differences."),
    USAGE(2, "Invalid arguments, manifest files or connection settings."),
    REJECTED(3, "The API rejected the request as invalid, or as unsafe in the current state."),
    NOT_FOUND(4, "The resource does not exist."),
    DENIED(5, "The token is unknown or lacks the required scope."),
    UNAVAILABLE(6, "The API is unreachable or failed. A change may or may not have been applied."),
    FAILED(7, "The awaited work failed, or was canceled or superseded, or a drill missed an objective."),
    TIMEOUT(8, "`--timeout` expired, or `rollout status --no-wait` found no result yet. The work continues."),
    INCONCLUSIVE(
            9,
            "`apply --dry-run` could not validate a change that depends on an earlier one, or a scratch or live drill could not measure an objective."),
    INTERNAL(70, "The command could not be built or started, or it has a defect.");

    private final int value;
    private final String description;

    ExitCode(int value, String description) {
        this.value = value;
        this.description = description;
    }

    /** Returns the exit code for an HTTP status other than 2xx. */
    public static ExitCode ofStatus(int status) {
        return switch (status) {
            case 401, 403 -> DENIED;
            case 404 -> NOT_FOUND;
            case 408, 429 -> UNAVAILABLE;
            default -> status >= 400 && status < 500 ? REJECTED : UNAVAILABLE;
        };
    }

    public int value() {
        return value;
    }

    public String description() {
        return description;
    }
}
