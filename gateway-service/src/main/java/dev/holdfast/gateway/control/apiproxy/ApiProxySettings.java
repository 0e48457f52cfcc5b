package dev.holdfast.gateway.control.apiproxy;

import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/**
 * Limits of the API proxy.
 *
 * @param requestTimeout timeout for the complete response, over all attempts; a stream only has to start within it
 * @param perTryTimeout how long a GET waits for a replica to start responding, if another replica is available
 * @param avoidFailedFor how long a failed replica is tried only after the others
 * @param maxBody maximum size of a request body
 */
@Validated
@ConfigurationProperties("holdfast.gateway.api-proxy")
public record ApiProxySettings(
        @DefaultValue("30s") @DurationMin(millis = 1) Duration requestTimeout,
        @DefaultValue("2s") @DurationMin(millis = 1) Duration perTryTimeout,
        @DefaultValue("5s") @DurationMin(millis = 0) Duration avoidFailedFor,
        @DefaultValue("2MB") @NotNull DataSize maxBody) {}
