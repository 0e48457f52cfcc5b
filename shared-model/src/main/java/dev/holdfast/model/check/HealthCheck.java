package dev.holdfast.model.check;

import static dev.holdfast.model.hook.RestartHook.CREDENTIAL;
import static dev.holdfast.model.hook.RestartHook.CREDENTIAL_MESSAGE;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.traffic.NodeTls;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * Defines how the observers check each node of a cluster. Omitted fields take their defaults. The defaults are faster
 * for {@code POSTGRESQL}, because a failover waits for the verdict.
 *
 * @param type check protocol. Defaults to {@code HTTP}, or {@code POSTGRESQL} in a PostgreSQL cluster that omits the
 *     whole check.
 * @param path request path of HTTP and HTTPS checks. Defaults to {@code /}.
 * @param expectedStatus successful status codes and ranges, such as {@code 200,301-302}. Defaults to {@code 200-299}.
 * @param port port to check. Defaults to the node's port.
 * @param tlsVerify whether checks over TLS verify the certificate. Defaults to {@code true}.
 * @param interval time between checks of a healthy node, at least {@code 50ms}. Defaults to {@code 1s}.
 * @param fastInterval time between checks after a failure, at most {@code interval}. Defaults to {@code interval}, or
 *     {@code 250ms} for {@code POSTGRESQL} where {@code interval} and {@code timeout} allow.
 * @param timeout timeout of one check, at most {@code fastInterval}. Defaults to {@code 500ms}, or {@code 200ms} for
 *     {@code POSTGRESQL} without SQL. An observer extends the timeout of that check to twice the node's recent response
 *     time, up to {@code 2s}.
 * @param rise number of fast intervals in which every check must pass for an opinion to become {@code UP}. At startup,
 *     one success is sufficient. Defaults to {@code 2}.
 * @param fall number of consecutive failures for an opinion to become {@code DOWN}. Defaults to {@code 3}.
 * @param jitter fraction of the interval by which a check may run early. Defaults to {@code 0.1}.
 * @param degradedAfter response time above which a successful check is degraded. Disabled by default.
 * @param authorization {@code Authorization} header of HTTP and HTTPS checks, or the Redis or PostgreSQL password.
 *     Responses mask it as {@code ***}. Defaults to none.
 * @param http options for {@code HTTP} and {@code HTTPS} checks
 * @param tcp options for {@code TCP} and {@code TLS} checks
 * @param certificate certificate expiry thresholds for checks over TLS
 * @param grpc options for {@code GRPC} checks
 * @param redis options for {@code REDIS} checks
 * @param dns query of {@code DNS} checks. Required for that type.
 * @param heartbeat options for {@code HEARTBEAT} checks
 * @param flapDamping delays the recovery of a node that fails repeatedly. Disabled by default.
 * @param dependsOn clusters that the nodes depend on. While one is down, only refused connections count as failed
 *     checks. Defaults to none.
 * @param serverName name used for SNI, certificate verification and the {@code Host} header over TLS. Defaults to the
 *     node's host, with {@code tls.serverName} for the handshake if set.
 * @param postgresql SQL options for {@code POSTGRESQL} checks. Defaults to none, which requires no credentials.
 * @param regions overrides by region ID. Defaults to none.
 */
@RecordBuilder
@RecordBuilder.Options(inheritComponentAnnotations = false)
public record HealthCheck(
        CheckType type,

        Optional<
                        @Size(max = 2048)
                        @Pattern(
                                regexp = "/[\\x21-\\x7e]*",
                                message = "must start with a slash and must not contain spaces")
                        String>
                path,

        Optional<
                        @Size(max = 200)
                        @Pattern(
                                regexp = "[1-5]\\d\\d(-[1-5]\\d\\d)?(, ?[1-5]\\d\\d(-[1-5]\\d\\d)?)*",
                                message =
                                        "must be statuses and ranges, such as \"200\", \"200-299\" or \"200,301-302\"")
                        String>
                expectedStatus,

        Optional<@Min(1) @Max(65_535) Integer> port,
        Optional<Boolean> tlsVerify,
        @DurationMin(millis = 50) @DurationMax(hours = 1) Duration interval,
        Optional<@DurationMin(millis = 50) @DurationMax(hours = 1) Duration> fastInterval,
        @DurationMin(millis = 10) @DurationMax(minutes = 1) Duration timeout,
        @Min(1) @Max(100) Integer rise,
        @Min(1) @Max(100) Integer fall,
        @DecimalMin("0.0") @DecimalMax("0.5") Double jitter,
        Optional<@DurationMin(millis = 1) @DurationMax(minutes = 1) Duration> degradedAfter,
        Optional<@Size(max = 4096) @Pattern(regexp = CREDENTIAL, message = CREDENTIAL_MESSAGE) Secret> authorization,
        Optional<@Valid HttpCheck> http,
        Optional<@Valid TcpCheck> tcp,
        Optional<@Valid CertificateCheck> certificate,
        Optional<@Valid GrpcCheck> grpc,
        Optional<@Valid RedisCheck> redis,
        Optional<@Valid DnsCheck> dns,
        Optional<@Valid HeartbeatCheck> heartbeat,
        Optional<@Valid FlapDamping> flapDamping,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = 20)
        List<@NotNull ClusterId> dependsOn,

        Optional<@Size(max = 253) @Pattern(regexp = NodeTls.NAME, message = NodeTls.NAME_MESSAGE) String> serverName,

        Optional<@Valid PostgresCheck> postgresql,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Size(max = 100)
        Map<RegionId, @NotNull @Valid RegionalCheck> regions)
        implements HealthCheckBuilder.With {

    private static final String DEFAULT_PATH = "/";
    private static final String DEFAULT_EXPECTED_STATUS = "200-299";

    /** PostgreSQL forks a process for each check, so a healthy server should receive only a few checks per second. */
    private static final Duration POSTGRES_FAST_INTERVAL = Duration.ofMillis(250);

    private static final Duration MAX_ADAPTIVE_TIMEOUT = Duration.ofSeconds(2);

    public static final HealthCheck DEFAULT = defaultOf(CheckType.HTTP);

    public static final HealthCheck POSTGRESQL = defaultOf(CheckType.POSTGRESQL);

    public HealthCheck {
        type = requireNonNullElse(type, CheckType.HTTP);
        path = defaultIf(type.isHttp(), path, DEFAULT_PATH);
        expectedStatus = defaultIf(type.isHttp(), expectedStatus, DEFAULT_EXPECTED_STATUS);
        tlsVerify = defaultIf(usesTls(type, grpc) || postgresql.isPresent(), tlsVerify, true);
        boolean quick = type == CheckType.POSTGRESQL && postgresql.isEmpty();
        interval = requireNonNullElse(interval, Duration.ofSeconds(1));
        timeout = requireNonNullElse(timeout, quick ? Duration.ofMillis(200) : Duration.ofMillis(500));
        rise = requireNonNullElse(rise, 2);
        fall = requireNonNullElse(fall, 3);
        jitter = requireNonNullElse(jitter, 0.1);
        dependsOn = requireNonNullElse(dependsOn, List.of());
        regions = requireNonNullElse(regions, Map.of());
    }

    @SuppressWarnings("NullAway") // The constructor replaces null with the default.
    private static HealthCheck defaultOf(CheckType type) {
        return HealthCheckBuilder.builder().type(type).build();
    }

    /**
     * Returns the time between checks of a node that is not known to be healthy: the declared fast interval, or else
     * the interval. For {@code POSTGRESQL} the default is 250 ms, if the interval and timeout allow it.
     */
    public Duration effectiveFastInterval() {
        Duration shortest =
                type == CheckType.POSTGRESQL ? Collections.max(List.of(POSTGRES_FAST_INTERVAL, timeout)) : interval;
        return fastInterval.orElseGet(() -> Collections.min(List.of(shortest, interval)));
    }

    /** Returns whether the timeout follows the response time. Other checks also judge how quickly a node works. */
    public boolean hasAdaptiveTimeout() {
        return type == CheckType.POSTGRESQL && postgresql.isEmpty();
    }

    /** Returns the longest timeout that an observer may apply. */
    public Duration maxTimeout() {
        return hasAdaptiveTimeout() ? Collections.max(List.of(timeout, MAX_ADAPTIVE_TIMEOUT)) : timeout;
    }

    /** Returns the maximum time from a node failure to a DOWN opinion, unless the timeout has been extended. */
    public Duration maxDetectionTime() {
        return interval.plus(effectiveFastInterval().multipliedBy(fall - 1L)).plus(timeout);
    }

    /** Returns whether the check connects over TLS. */
    public boolean usesTls() {
        return usesTls(type, grpc);
    }

    /** Returns the path of HTTP requests, which is {@code /} for a check of another type. */
    public String requestPath() {
        return path.orElse(DEFAULT_PATH);
    }

    /** Returns whether a connection over TLS requires a trusted certificate. */
    public boolean verifiesTls() {
        return tlsVerify.orElse(true);
    }

    /** Fills in the default where the field applies. Elsewhere it removes the default, which a change of type leaves. */
    private static <T> Optional<T> defaultIf(boolean applies, Optional<T> declared, T fallback) {
        return applies ? declared.or(() -> Optional.of(fallback)) : declared.filter(value -> !value.equals(fallback));
    }

    private static boolean usesTls(CheckType type, Optional<GrpcCheck> grpc) {
        return type == CheckType.HTTPS
                || type == CheckType.TLS
                || (type == CheckType.GRPC && grpc.orElse(GrpcCheck.DEFAULT).tls());
    }

    /** Returns the check with the overrides of the region applied. */
    public HealthCheck forRegion(RegionId region) {
        RegionalCheck overrides = regions.get(region);
        if (overrides == null) {
            return this;
        }
        return with().port(overrides.port().or(() -> port))
                .interval(overrides.interval().orElse(interval))
                .fastInterval(overrides.fastInterval().or(() -> fastInterval))
                .timeout(overrides.timeout().orElse(timeout))
                .rise(overrides.rise().orElse(rise))
                .fall(overrides.fall().orElse(fall))
                .degradedAfter(overrides.degradedAfter().or(() -> degradedAfter))
                .regions(Map.of())
                .build();
    }

    /** Returns the base check and its variant for each region that has overrides. */
    public Stream<HealthCheck> regionalVariants() {
        return Stream.concat(Stream.of(this), regions.keySet().stream().map(this::forRegion));
    }
}
