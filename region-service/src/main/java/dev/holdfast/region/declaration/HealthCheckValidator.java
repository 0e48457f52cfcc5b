package dev.holdfast.region.declaration;

import com.google.re2j.PatternSyntaxException;
import com.jayway.jsonpath.InvalidPathException;
import com.jayway.jsonpath.JsonPath;
import dev.holdfast.model.check.CertificateCheck;
import dev.holdfast.model.check.CheckType;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.HttpCheck;
import dev.holdfast.model.check.PostgresCheck;
import dev.holdfast.model.check.TcpCheck;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates a health check, mainly that it can succeed and cannot overload an observer. */
public final class HealthCheckValidator {

    private static final Pattern STATUS_RANGE = Pattern.compile("(\\d{3})-(\\d{3})");

    private static final Pattern REPETITION = Pattern.compile("\\{(\\d{1,9})(?:,(\\d{0,9}))?}");

    /** Counted repetitions are expanded when a pattern is compiled, and nested ones multiply. */
    private static final long MAX_REPETITIONS = 1000;

    /** Connection-level headers, which the observer manages. */
    private static final Set<String> RESERVED_HEADERS =
            Set.of("connection", "content-length", "transfer-encoding", "upgrade");

    private static final String TLS_CHECK_TYPES = "TLS checks: HTTPS, TLS, and GRPC with grpc.tls";

    private HealthCheckValidator() {}

    static void check(HealthCheck check, ExistingResources existing, Violations violations) {
        checkDurations("check.", check, violations);
        check.regions().forEach((region, overrides) -> {
            if (!existing.zones().containsKey(region)) {
                violations.add("check.regions." + region, "region " + region + " is not declared");
            } else if (overrides != null) {
                checkDurations("check.regions." + region + ".", check.forRegion(region), violations);
            }
        });
        Matcher range = STATUS_RANGE.matcher(check.expectedStatus().orElse(""));
        if (range.results().anyMatch(found -> found.group(1).compareTo(found.group(2)) > 0)) {
            violations.add("check.expectedStatus", "each range must list the lower status first, such as 200-299");
        }
        if (check.type().isHttp()) {
            ClusterValidator.checkPath("check.path", check.requestPath(), violations);
        }
        checkTypeSpecificFields(check, violations);
        check.http().ifPresent(http -> checkHttp(http, violations));
        check.tcp().ifPresent(tcp -> checkTcp(tcp, violations));
        check.certificate().ifPresent(certificate -> checkCertificate(certificate, violations));
        check.postgresql().ifPresent(postgresql -> checkPostgres(postgresql, violations));
    }

    private static void checkDurations(String prefix, HealthCheck check, Violations violations) {
        check.fastInterval()
                .ifPresent(fast -> violations.checkAtMost(prefix + "fastInterval", fast, "interval", check.interval()));
        String shorter = check.fastInterval().isPresent() ? "fastInterval" : "interval";
        violations.checkAtMost(prefix + "timeout", check.timeout(), shorter, check.effectiveFastInterval());
        check.degradedAfter()
                .ifPresent(
                        bound -> violations.checkAtMost(prefix + "degradedAfter", bound, "timeout", check.timeout()));
    }

    private static void checkTypeSpecificFields(HealthCheck check, Violations violations) {
        CheckType type = check.type();
        checkApplicable(check.path(), "path", type.isHttp(), "check types HTTP and HTTPS", violations);
        checkApplicable(
                check.expectedStatus(), "expectedStatus", type.isHttp(), "check types HTTP and HTTPS", violations);
        checkApplicable(
                check.tlsVerify(),
                "tlsVerify",
                check.usesTls() || check.postgresql().isPresent(),
                TLS_CHECK_TYPES + ", and to check.postgresql",
                violations);
        checkApplicable(check.http(), "http", type.isHttp(), "check types HTTP and HTTPS", violations);
        checkApplicable(check.tcp(), "tcp", type.isSendExpect(), "check types TCP and TLS", violations);
        checkApplicable(check.grpc(), "grpc", type == CheckType.GRPC, "check type GRPC", violations);
        checkApplicable(check.redis(), "redis", type == CheckType.REDIS, "check type REDIS", violations);
        checkApplicable(check.dns(), "dns", type == CheckType.DNS, "check type DNS", violations);
        checkApplicable(
                check.heartbeat(), "heartbeat", type == CheckType.HEARTBEAT, "check type HEARTBEAT", violations);
        checkApplicable(
                check.postgresql(), "postgresql", type == CheckType.POSTGRESQL, "check type POSTGRESQL", violations);
        checkApplicable(check.certificate(), "certificate", check.usesTls(), TLS_CHECK_TYPES, violations);
        checkApplicable(check.serverName(), "serverName", check.usesTls(), TLS_CHECK_TYPES, violations);
        checkApplicable(
                check.authorization(),
                "authorization",
                type.isHttp() || type == CheckType.REDIS || check.postgresql().isPresent(),
                "check types HTTP, HTTPS and REDIS, and to check.postgresql",
                violations);
        if (type == CheckType.DNS && check.dns().isEmpty()) {
            violations.add(
                    "check.dns",
                    "is required for check type DNS; set the name to resolve, such as {name: shop.example.com}");
        }
    }

    private static void checkApplicable(
            Optional<?> value, String name, boolean applicable, String supportedTypes, Violations violations) {
        if (value.isPresent() && !applicable) {
            violations.add("check." + name, "applies only to " + supportedTypes + "; remove it");
        }
    }

    private static void checkHttp(HttpCheck http, Violations violations) {
        if (http.method() == HttpCheck.Method.HEAD && http.readsBody()) {
            violations.add("check.http.method", "must not be HEAD when the response body is matched; use GET");
        }
        for (String name : http.headers().keySet()) {
            String lower = name.toLowerCase(Locale.ROOT);
            if (lower.equals("authorization")) {
                violations.add("check.http.headers." + name, "has its own field; use check.authorization instead");
            } else if (RESERVED_HEADERS.contains(lower)) {
                violations.add("check.http.headers." + name, "is set by the observers; remove it");
            }
        }
        http.expectedPattern().ifPresent(pattern -> checkPattern(pattern, violations));
        http.expectedJson().keySet().forEach(path -> checkJsonPath(path, violations));
    }

    private static void checkPattern(String pattern, Violations violations) {
        String field = "check.http.expectedPattern";
        long repetitions = 1;
        Matcher repetition = REPETITION.matcher(pattern);
        while (repetition.find() && repetitions <= MAX_REPETITIONS) {
            String upper = repetition.group(2);
            String upperBound = upper == null || upper.isEmpty() ? repetition.group(1) : upper;
            repetitions *= Math.max(1, Long.parseLong(upperBound));
        }
        if (repetitions > MAX_REPETITIONS) {
            violations.add(
                    field,
                    "has too many repetitions: the product of all counts in braces must not exceed " + MAX_REPETITIONS);
            return;
        }
        try {
            com.google.re2j.Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            violations.add(
                    field,
                    "must be a valid RE2 regular expression (lookaround and backreferences are not supported): "
                            + e.getDescription());
        }
    }

    private static void checkJsonPath(String path, Violations violations) {
        String field = "check.http.expectedJson";
        try {
            // A filter can contain a regular expression that backtracks.
            if (path.contains("?") || !JsonPath.compile(path).isDefinite()) {
                violations.add(field, "each path must select a single value, such as $.status (got " + path + ")");
            }
        } catch (InvalidPathException | IllegalArgumentException e) {
            violations.add(field, "each key must be a valid JSONPath, such as $.status (got " + path + ")");
        }
    }

    private static void checkTcp(TcpCheck tcp, Violations violations) {
        if (tcp.send().isPresent() && tcp.expect().isEmpty()) {
            violations.add("check.tcp.expect", "is required when send is set; specify the expected response text");
        }
    }

    private static void checkPostgres(PostgresCheck postgresql, Violations violations) {
        TextValidator.check("check.postgresql.user", postgresql.user(), violations);
        TextValidator.check("check.postgresql.database", postgresql.database(), violations);
        postgresql
                .query()
                .ifPresent(query -> ConsistencyCheckValidator.checkSql("check.postgresql.query", query, violations));
        if (postgresql.expected().isPresent() && postgresql.query().isEmpty()) {
            violations.add(
                    "check.postgresql.query",
                    "is required when expected is set; specify the query that returns that value");
        }
        if (postgresql.maximumLag().isPresent() && postgresql.role() == PostgresCheck.Role.PRIMARY) {
            violations.add(
                    "check.postgresql.maximumLag",
                    "applies only to standbys, but role is PRIMARY; remove one of the two fields");
        }
    }

    private static void checkCertificate(CertificateCheck certificate, Violations violations) {
        Optional<Duration> failed = certificate.failedBefore();
        Optional<Duration> degraded = certificate.degradedBefore();
        if (failed.isPresent() && degraded.isPresent()) {
            violations.checkAtMost("check.certificate.failedBefore", failed.get(), "degradedBefore", degraded.get());
        }
    }
}
