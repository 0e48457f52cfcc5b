package dev.holdfast.failover.hook;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.HookRun;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** The result of a hook run. The detail describes the last response. */
public record HookResult(HookRun run, boolean succeeded, int attempts, Duration duration, String detail) {

    public EventType eventType() {
        return succeeded ? EventType.HOOK_CALLED : EventType.HOOK_FAILED;
    }

    public String message() {
        return "Hook " + run.hook() + " " + run.when().name().toLowerCase(Locale.ROOT) + " " + run.failover()
                + (succeeded ? " succeeded: " : " failed: ") + detail;
    }

    public Map<String, String> evidence() {
        return Map.of(
                "failover", run.failover(),
                "hook", run.hook(),
                "when", run.when().name(),
                "outcome", run.outcome().name(),
                "response", detail,
                "calls", Integer.toString(attempts),
                "milliseconds", Long.toString(duration.toMillis()));
    }
}
