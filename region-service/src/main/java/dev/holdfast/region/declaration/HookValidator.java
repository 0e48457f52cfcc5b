package dev.holdfast.region.declaration;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.policy.FailoverPolicy;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the hooks of a cluster beyond their field-level constraints. */
final class HookValidator {

    private HookValidator() {}

    /** Validates failover hooks; {@code field} is the path of the policy in the document. */
    static void check(String field, FailoverPolicy policy, Violations violations) {
        Map<String, Integer> names = new HashMap<>();
        List<FailoverHook> hooks = policy.hooks();
        for (int i = 0; i < hooks.size(); i++) {
            FailoverHook hook = hooks.get(i);
            if (hook == null) {
                continue;
            }
            String prefix = field + ".hooks[" + i + "].";
            Integer first = hook.name() == null ? null : names.putIfAbsent(hook.name(), i);
            if (first != null) {
                violations.add(prefix + "name", "must be unique; hooks[" + first + "] has the same name");
            }
            checkUrl(prefix + "url", hook.url(), "http://10.0.0.1:9900/failover", violations);
            checkPhase(prefix, hook, policy.timing().fence(), violations);
        }
    }

    private static void checkPhase(String prefix, FailoverHook hook, Duration fence, Violations violations) {
        if (hook.when() == FailoverHook.When.AFTER && hook.onFailure() == FailoverHook.OnFailure.ABORT) {
            violations.add(
                    prefix + "onFailure",
                    "must not be ABORT for an AFTER hook, because a completed "
                            + "failover cannot be aborted; use CONTINUE");
        }
        if (hook.when() == FailoverHook.When.BEFORE && hook.timeout().compareTo(fence.dividedBy(2)) > 0) {
            violations.add(
                    prefix + "timeout",
                    "must be at most half of timing.fence; otherwise the hook leaves a switchover too little time");
        }
    }

    /** Validates that a URL has a host and contains no credentials or query, because every API reader can see it. */
    static void checkUrl(String field, @Nullable String url, String example, Violations violations) {
        if (url == null) {
            return;
        }
        URI uri = ClusterValidator.tryParseUri(url.replace("{node}", "node").replace("{address}", "address:1"));
        if (uri == null || uri.getHost() == null) {
            violations.add(field, "must be a URL with a host, such as \"" + example + "\"");
        } else if (uri.getRawUserInfo() != null || uri.getRawQuery() != null) {
            violations.add(
                    field,
                    "must not contain a user, password or query, because every API reader can see it; put"
                            + " secrets in authorization (the request body carries the other details)");
        }
    }
}
