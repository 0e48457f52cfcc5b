package dev.holdfast.region.declaration;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.hook.SecretValues;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.topology.ClusterSettings;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces masked hook secrets with the stored values, so that a client can edit and resend a declaration. */
public final class HookSecretResolver {

    static final String NO_STORED_SECRET =
            "the masked value cannot be reused because no secret is stored; send the full secret";

    private HookSecretResolver() {}

    static boolean isMasked(Optional<String> secret) {
        return secret.equals(Optional.of(RestartHook.MASKED));
    }

    /**
     * Returns the declared restart hook with a masked secret replaced by that of {@code stored}. Adds a violation if
     * the secret would be sent to a different server.
     */
    public static Optional<RestartHook> resolve(
            Optional<RestartHook> declared, Optional<RestartHook> stored, Violations violations) {
        if (!isMasked(declared.flatMap(RestartHook::authorization))) {
            return declared;
        }
        Optional<String> secret = stored.flatMap(RestartHook::authorization);
        if (secret.isEmpty()) {
            violations.add("restart.authorization", NO_STORED_SECRET);
        } else if (!stored.map(HookSecretResolver::origin).equals(declared.map(HookSecretResolver::origin))) {
            violations.add(
                    "restart.authorization",
                    "the masked value cannot be reused because the scheme, host or "
                            + "port of restart.url changed; send the full secret");
        }
        return declared.map(hook -> hook.withAuthorization(secret));
    }

    /** Resolves the secrets of failover hooks. A masked secret is taken from the stored hook with the same name. */
    public static List<FailoverHook> resolve(
            String field, List<FailoverHook> declared, Optional<FailoverPolicy> stored, Violations violations) {
        List<FailoverHook> hooks = new ArrayList<>();
        for (FailoverHook hook : declared) {
            Optional<FailoverHook> before = Optional.ofNullable(hook)
                    .flatMap(present -> stored.flatMap(known -> known.hook(String.valueOf(present.name()))));
            String path = field + "[" + hooks.size() + "].authorization";
            hooks.add(hook == null ? null : resolve(path, hook, before, violations));
        }
        return hooks;
    }

    /** Resolves the masked values of a map, each from the stored value with the same key. */
    public static <V> Map<String, V> resolve(
            String field, Map<String, V> declared, Map<String, V> stored, Violations violations) {
        return SecretValues.resolve(
                declared,
                stored,
                name -> violations.add(field + "[" + TextValidator.quoteKey(name) + "]", NO_STORED_SECRET));
    }

    /** Resolves the secrets of a webhook cluster, whose webhooks share one secret. */
    public static Optional<WebhookSettings> resolveWebhookSecrets(
            Optional<WebhookSettings> declared, Optional<ClusterSettings> stored, Violations violations) {
        Optional<WebhookSettings> before = stored.flatMap(ClusterSettings::webhook);
        return declared.map(settings -> settings.with(resolve(
                        "webhook.hooks", settings.hooks(), before.map(WebhookSettings::toFailoverPolicy), violations)))
                .map(settings -> resolveSharedSecret(settings, before, violations));
    }

    private static WebhookSettings resolveSharedSecret(
            WebhookSettings declared, Optional<WebhookSettings> stored, Violations violations) {
        if (!isMasked(declared.authorization())) {
            return declared;
        }
        Optional<String> secret = stored.flatMap(WebhookSettings::authorization);
        if (secret.isEmpty()) {
            violations.add("webhook.authorization", NO_STORED_SECRET);
        } else if (!origins(stored.orElseThrow()).containsAll(origins(declared))) {
            violations.add(
                    "webhook.authorization",
                    "the masked value cannot be reused because a webhook URL has a "
                            + "new scheme, host or port; send the full secret");
        }
        return declared.withAuthorization(secret);
    }

    private static Set<String> origins(WebhookSettings settings) {
        return Stream.of(
                        Stream.of(settings.promote()),
                        settings.fence().stream(),
                        settings.verify().stream(),
                        settings.rejoin().stream())
                .flatMap(urls -> urls)
                .map(HookSecretResolver::origin)
                .collect(Collectors.toSet());
    }

    private static FailoverHook resolve(
            String field, FailoverHook declared, Optional<FailoverHook> stored, Violations violations) {
        if (!isMasked(declared.authorization())) {
            return declared;
        }
        Optional<String> secret = stored.flatMap(FailoverHook::authorization);
        if (secret.isEmpty()) {
            violations.add(
                    field,
                    "the masked value cannot be reused because no secret is stored "
                            + "for a hook with this name; send the full secret");
        } else if (!stored.map(hook -> origin(hook.url())).equals(Optional.of(origin(declared.url())))) {
            violations.add(
                    field,
                    "the masked value cannot be reused because the scheme, host or port"
                            + " of the hook URL changed; send the full secret");
        }
        return declared.withAuthorization(secret);
    }

    private static String origin(RestartHook hook) {
        return origin(hook.url());
    }

    private static String origin(String url) {
        try {
            URI uri = URI.create(String.valueOf(url).replace("{node}", "node").replace("{address}", "address:1"));
            return uri.getScheme() + "://" + uri.getRawAuthority();
        } catch (IllegalArgumentException e) {
            // Validation rejects this URL anyway.
            return Objects.toString(e.getMessage());
        }
    }
}
