package dev.holdfast.model.hook;

import dev.holdfast.model.secret.Secret;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Masks and restores the values of maps in which any value can be a secret, such as environment variables. */
public final class SecretValues {

    private SecretValues() {}

    /** Returns the same keys, each with the value {@code ***}. */
    public static Map<String, String> mask(Map<String, ?> values) {
        Map<String, String> masked = new LinkedHashMap<>();
        values.keySet().forEach(name -> masked.put(name, Secret.MASK.toString()));
        return masked;
    }

    /**
     * Returns {@code declared} with each masked value replaced by the stored one.
     *
     * @param onMissing receives each key that is masked but has no stored value
     */
    public static <V> Map<String, V> resolve(
            Map<String, V> declared, Map<String, V> stored, Consumer<String> onMissing) {
        Map<String, V> resolved = new LinkedHashMap<>(declared);
        declared.forEach((name, value) -> {
            if (!Secret.MASK.toString().equals(value)) {
                return;
            }
            V secret = stored.get(name);
            if (secret == null) {
                onMissing.accept(name);
            } else {
                resolved.put(name, secret);
            }
        });
        return resolved;
    }
}
