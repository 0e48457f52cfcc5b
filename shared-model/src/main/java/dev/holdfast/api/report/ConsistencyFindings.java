package dev.holdfast.api.report;

import dev.holdfast.api.json.HoldfastJson;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** The state of the nodes and the results of the declared consistency checks after a failover. */
public record ConsistencyFindings(List<MemberState> members, List<ConsistencyCheckResult> checks) {

    private static final JsonMapper JSON = HoldfastJson.tolerantMapper();

    private static final TypeReference<List<Map<String, Object>>> MAP_LIST_TYPE = new TypeReference<>() {};

    public ConsistencyFindings {
        members = List.copyOf(members);
        checks = List.copyOf(checks);
    }

    /** Returns whether an operator should investigate. */
    public boolean needsAttention() {
        return checks.stream().anyMatch(ConsistencyCheckResult::needsAttention);
    }

    /** Returns the findings as details of a journal event. */
    public Map<String, Object> evidence() {
        return Map.of(
                "members",
                JSON.convertValue(members, MAP_LIST_TYPE),
                "checks",
                JSON.convertValue(checks, MAP_LIST_TYPE));
    }

    /** Reads the result of {@link #evidence} from the details of a journal event, ignoring other keys. */
    public static ConsistencyFindings of(Map<String, Object> evidence) {
        return new ConsistencyFindings(
                List.of(JSON.convertValue(evidence.getOrDefault("members", List.of()), MemberState[].class)),
                List.of(JSON.convertValue(evidence.getOrDefault("checks", List.of()), ConsistencyCheckResult[].class)));
    }

    /** Returns a one-sentence summary for operators. */
    public String describe() {
        long following = members.stream().filter(MemberState::following).count();
        return following + " of " + Math.max(0, members.size() - 1) + " other nodes follow the primary"
                + checks.stream()
                        .map(check -> "; " + check.name() + ": " + describe(check))
                        .collect(Collectors.joining());
    }

    private static String describe(ConsistencyCheckResult check) {
        return switch (check.outcome()) {
            case SAME -> "identical on " + check.standby().orElseThrow();
            case DIFFERENT ->
                "DIFFERENT, " + check.onPrimary().orElseThrow() + " on the primary and "
                        + check.onStandby().orElseThrow() + " on "
                        + check.standby().orElseThrow();
            case UNDECIDED -> "undecided, " + check.detail().orElseThrow();
            case FAILED -> "FAILED " + check.detail().orElseThrow();
        };
    }
}
