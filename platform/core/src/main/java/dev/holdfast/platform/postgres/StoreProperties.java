package dev.holdfast.platform.postgres;

import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings of the cluster-state store. The connection is {@code spring.datasource}.
 *
 * @param observerTtl how long after its last heartbeat an observer still counts as live; the same in every service
 * @param encryptionKeys the keys that encrypt secrets in the store, each of at least 32 random hexadecimal or Base64
 *     characters. All of them decrypt. The first encrypts, once it is the first on every replica. Without keys, secrets
 *     are stored unencrypted
 */
@Validated
@ConfigurationProperties("holdfast.store")
public record StoreProperties(
        @NotNull @DurationMin(millis = 100) @DefaultValue("5s")
        Duration observerTtl,

        @DefaultValue List<String> encryptionKeys) {

    public StoreProperties {
        encryptionKeys = List.copyOf(encryptionKeys);
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return "StoreProperties[observerTtl=" + observerTtl + "]";
    }
}
