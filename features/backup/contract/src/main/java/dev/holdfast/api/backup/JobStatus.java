package dev.holdfast.api.backup;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.holdfast.model.recovery.VerificationReport;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of a job.
 *
 * @param detail the current phase, the result, or the error
 * @param percent the progress of the current phase, if it is known
 * @param verification the report of a finished verification, whether or not it passed
 * @param corruptBackup the label of the backup that the job completed, if that is corrupt; repeating the job cannot help
 */
public record JobStatus(
        UUID id,
        State state,
        String detail,
        Optional<Integer> percent,
        Optional<VerificationReport> verification,
        Optional<String> corruptBackup) {

    public JobStatus(
            UUID id, State state, String detail, Optional<Integer> percent, Optional<VerificationReport> verification) {
        this(id, state, detail, percent, verification, Optional.empty());
    }

    public enum State {
        @JsonEnumDefaultValue
        RUNNING,
        SUCCEEDED,
        FAILED,
        CANCELED
    }

    public static JobStatus of(UUID id, State state, String detail) {
        return new JobStatus(id, state, detail, Optional.empty(), Optional.empty());
    }
}
