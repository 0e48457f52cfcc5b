package dev.holdfast.endtoend;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Status documents for {@link FakeControlPort}, with the regions {@code eu} and {@code us}. */
final class FakeStatus {

    static final String STEADY = """
            "phase": "STEADY", "guaranteed": {"required": 1, "standbys": ["pg-3", "pg-2"]}""";

    /** The database {@code orders}, and the application {@code shop} with one unhealthy node. */
    static final String DEFAULT = of("", orders(STEADY), application("shop", 3, ""));

    private FakeStatus() {}

    /** @param fields additional top-level fields, each followed by a comma */
    static String of(String fields, String... clusters) {
        return """
                {"tableRevision": 7, "storeReachable": true, %s "clusters": [%s], "regions": [
                  {"id": "eu", "displayName": "Europe", "zones": ["a"], "share": 100, "nodes": 3, "takingTraffic": 3},
                  {"id": "us", "displayName": "us", "zones": ["a"], "share": 50, "nodes": 3, "takingTraffic": 2}]}""".formatted(fields, String.join(", ", clusters));
    }

    /** @param primary additional fields of the primary, which is {@code pg-1} in epoch 3 */
    static String orders(String primary) {
        return """
                {"id": "orders", "nodes": 3, "healthy": 3, "takingTraffic": 3, "members": [%s, %s, %s],
                 "primary": {"epoch": 3, "primary": "pg-1", "pendingDataLossChecks": [], "durabilityRisks": [], %s}}""".formatted(
                        node("pg", 1, "PRIMARY", true),
                        node("pg", 2, "STANDBY", true),
                        node("pg", 3, "STANDBY", true),
                        primary);
    }

    /**
     * Returns a cluster whose last node is unhealthy.
     *
     * @param fields additional fields, each followed by a comma
     */
    static String application(String id, int nodes, String fields) {
        String members = IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> node(id, number, "ACTIVE", number < nodes))
                .collect(Collectors.joining(", "));
        return """
                {"id": "%s", "nodes": %d, "healthy": %d, "takingTraffic": %3$d, %s "members": [%s]}""".formatted(id, nodes, nodes - 1, fields, members);
    }

    private static String node(String prefix, int number, String role, boolean healthy) {
        return """
                {"id": "%s-%d", "region": "%s", "zone": "a", "address": "%1$s-%2$d.internal:80", "weight": 1, "role": "%s",
                 "adminState": "ENABLED", "phase": "SERVING", "health": "%s", "takesTraffic": %s, "outstanding": 0,
                 "since": "2026-01-01T10:00:00Z", "reason": "3 of 3 observers agree"}""".formatted(
                prefix, number, number % 2 == 1 ? "eu" : "us", role, healthy ? "HEALTHY" : "UNHEALTHY", healthy);
    }
}
