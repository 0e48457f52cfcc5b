package dev.holdfast.failover.drplan.model;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.holdfast.api.VisibleText;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;

/**
 * One step of a DR plan. Exactly one of the fields from {@code switchover} to {@code approval} is set.
 *
 * @param id step ID, unique within the plan. Set exactly one of the fields from {@code switchover} to {@code approval}
 *     with it.
 * @param dependsOn IDs of the steps that must succeed first. Defaults to the preceding step.
 * @param timeout limit for one attempt. The default depends on the kind of step.
 * @param retries how often a failed attempt is repeated. Defaults to 0.
 * @param switchover moves a healthy primary without data loss
 * @param failover replaces a primary regardless of its health
 * @param evacuation evacuates a region, or waits for its evacuation in progress
 * @param routingControl sets a routing control
 * @param scale scales an application in one region, and waits until that many nodes are healthy
 * @param restore restores a cluster from a backup. Drills restore into a scratch instance instead.
 * @param http sends a POST request at least once, always with the same {@code Idempotency-Key}, and expects a 2xx
 *     status
 * @param delay waits for this duration, at most {@code 24h}
 * @param approval waits until an operator confirms the step
 */
public record DrStep(
        @Identity
        @NotNull
        @Pattern(regexp = DnsLabel.PATTERN, message = "must be lower-case letters, digits and inner hyphens")
        String id,

        Optional<@Size(max = 100) List<@NotNull String>> dependsOn,
        Optional<@DurationMin(seconds = 1) @DurationMax(days = 7) Duration> timeout,
        @Min(0) @Max(10) Integer retries,
        Optional<@Valid Promotion> switchover,
        Optional<@Valid Promotion> failover,
        Optional<@Valid Evacuation> evacuation,
        Optional<@Valid Routing> routingControl,
        Optional<@Valid Scale> scale,
        Optional<@Valid Restore> restore,
        Optional<@Valid HttpCall> http,
        @JsonProperty("wait") Optional<Duration> delay,
        Optional<@Valid Approval> approval)
        implements SecretScope {

    /** The kinds of steps. */
    public enum Kind {
        SWITCHOVER("switchover", 300),
        FAILOVER("failover", 300),
        EVACUATION("evacuation", 1_800),
        ROUTING_CONTROL("routingControl", 60),
        SCALE("scale", 600),
        RESTORE("restore", 21_600),
        HTTP("http", 60),
        WAIT("wait", 60),
        APPROVAL("approval", 3_600);

        private final String field;
        private final int timeoutSeconds;

        Kind(String field, int timeoutSeconds) {
            this.field = field;
            this.timeoutSeconds = timeoutSeconds;
        }

        /** Returns the name of the field that declares a step of this kind. */
        public String field() {
            return field;
        }
    }

    /**
     * Replaces a primary. Without {@code target} and {@code region}, the best standby is promoted.
     *
     * @param cluster active-passive cluster whose primary is replaced
     * @param target node to promote. The step does nothing if it is already the primary. Defaults to the best standby.
     * @param region region in which the primary must be. An alternative to {@code target}.
     * @param allowDataLoss whether a failover may lose acknowledged writes. Ignored in drills. Defaults to
     *     {@code false}.
     */
    public record Promotion(
            @NotNull ClusterId cluster, Optional<NodeId> target, Optional<RegionId> region, Boolean allowDataLoss) {

        public Promotion {
            allowDataLoss = requireNonNullElse(allowDataLoss, false);
        }

        /** Returns whether the step names where the primary must be. */
        public boolean hasDestination() {
            return target.isPresent() || region.isPresent();
        }

        /** Returns whether the step accepts this node as the primary. */
        public boolean accepts(NodeId node, RegionId nodeRegion) {
            return target.map(node::equals).orElse(true)
                    && region.map(nodeRegion::equals).orElse(true);
        }

        public String describeDestination() {
            return target.map(NodeId::value)
                    .or(() -> region.map(id -> "a standby in region " + id))
                    .orElse("the best standby");
        }
    }

    /**
     * Evacuates a region. Omitted fields take the defaults of region-service.
     *
     * @param region region to evacuate
     * @param stages cumulative percentage of traffic moved after each stage, ending at 100. Defaults to 10, 25, 50,
     *     100.
     * @param hold how long each stage must be healthy. Defaults to {@code 1m}.
     * @param movePrimaries whether primaries are switched over to other regions. Defaults to {@code true}.
     */
    public record Evacuation(
            @NotNull RegionId region,
            Optional<@Size(min = 1, max = 20) List<@NotNull @Min(1) @Max(100) Integer>> stages,
            Optional<@DurationMin(millis = 0) @DurationMax(days = 1) Duration> hold,
            Optional<Boolean> movePrimaries) {}

    /**
     * Sets a routing control.
     *
     * @param control routing control of a region, or of a cluster in a region
     * @param state state to set
     * @param share percentage of its normal traffic that a region receives while it is on. Defaults to 100.
     */
    public record Routing(
            @NotNull RoutingControlId control,
            @NotNull ControlState state,
            Optional<@Min(1) @Max(100) Integer> share) {}

    /**
     * Sets the instance count of an application in a region, and waits until that many nodes are healthy.
     *
     * @param application application ID
     * @param region region in which the application is declared
     * @param nodes number of instances, or their minimum if the region is autoscaled
     */
    public record Scale(
            @NotNull ClusterId application,
            @NotNull RegionId region,
            @NotNull @Min(0) @Max(1000) Integer nodes) {}

    /**
     * Restores a cluster from a backup.
     *
     * @param cluster cluster that receives the data
     * @param source declared cluster whose backups are read. Defaults to {@code cluster}.
     * @param target point to restore to. Defaults to the end of the archive.
     * @param node node that restores the data and becomes the primary
     * @param confirm must repeat {@code cluster} if existing data is replaced
     */
    public record Restore(
            @NotNull ClusterId cluster,
            Optional<ClusterId> source,
            @Valid RecoveryTarget target,
            Optional<NodeId> node,
            Optional<ClusterId> confirm) {

        public Restore {
            target = requireNonNullElse(target, RecoveryTarget.LATEST);
        }

        /** Returns the cluster whose backups are restored. */
        public ClusterId origin() {
            return source.orElse(cluster);
        }
    }

    /**
     * Sends a POST request.
     *
     * @param url HTTP or HTTPS URL without user, password or query
     * @param body JSON object to send. Defaults to one with the fields {@code plan}, {@code step}, {@code operation}
     *     and {@code drill}.
     * @param authorization value of the {@code Authorization} header. Shown as {@code ***}; send {@code ***} to retain
     *     it.
     * @param skipInDrills whether live drills omit the call. Defaults to {@code false}.
     */
    public record HttpCall(
            @NotNull
            @Size(max = 2048)
            @Pattern(regexp = "https?://[\\x21-\\x7e]+", message = "must be an http or https URL")
            String url,

            Optional<@Size(max = 100) Map<String, @NotNull Object>> body,
            Optional<
                            @Size(max = 4096)
                            @Pattern(regexp = RestartHook.CREDENTIAL, message = RestartHook.CREDENTIAL_MESSAGE) Secret>
                    authorization,
            Boolean skipInDrills)
            implements SecretScope {

        public HttpCall {
            skipInDrills = requireNonNullElse(skipInDrills, false);
        }

        @Override
        public Set<String> secretRecipients() {
            return SecretScope.origins(url);
        }
    }

    /**
     * Waits until an operator confirms the step.
     *
     * @param message what the operator should check or decide
     */
    public record Approval(
            @NotBlank @Size(max = 1000) @Pattern(regexp = VisibleText.PATTERN, message = VisibleText.MESSAGE)
            String message) {}

    public DrStep {
        retries = requireNonNullElse(retries, 0);
    }

    /** Returns the kinds whose fields are set. A valid step has exactly one. */
    public List<Kind> declaredKinds() {
        return Arrays.stream(Kind.values()).filter(this::declares).toList();
    }

    private boolean declares(Kind kind) {
        return switch (kind) {
            case SWITCHOVER -> switchover.isPresent();
            case FAILOVER -> failover.isPresent();
            case EVACUATION -> evacuation.isPresent();
            case ROUTING_CONTROL -> routingControl.isPresent();
            case SCALE -> scale.isPresent();
            case RESTORE -> restore.isPresent();
            case HTTP -> http.isPresent();
            case WAIT -> delay.isPresent();
            case APPROVAL -> approval.isPresent();
        };
    }

    public Kind kind() {
        return declaredKinds().getFirst();
    }

    public Optional<Promotion> promotion() {
        return switchover.or(() -> failover);
    }

    /** Returns the limit for one attempt. */
    public Duration effectiveTimeout() {
        return timeout.orElseGet(() -> delay.orElse(Duration.ZERO).plusSeconds(kind().timeoutSeconds));
    }

    /** Returns whether the step may replace or lose acknowledged writes by its declaration. */
    public boolean acceptsDataLoss() {
        return failover.filter(Promotion::allowDataLoss).isPresent()
                || restore.flatMap(Restore::confirm).isPresent();
    }

    /** Returns the cluster that the step names, if any. */
    public Optional<ClusterId> cluster() {
        return promotion()
                .map(Promotion::cluster)
                .or(() -> scale.map(Scale::application))
                .or(() -> restore.map(Restore::origin))
                .or(() -> routingControl.flatMap(routing -> routing.control().cluster()));
    }

    /** Returns the routing control that the step changes, directly or through an evacuation. */
    public Optional<RoutingControlId> control() {
        return routingControl
                .map(Routing::control)
                .or(() -> evacuation.map(declared -> RoutingControlId.of(declared.region())));
    }

    public Optional<Secret> secret() {
        return http.flatMap(HttpCall::authorization);
    }

    @Override
    public Optional<String> secretKey() {
        return Optional.ofNullable(id);
    }
}
