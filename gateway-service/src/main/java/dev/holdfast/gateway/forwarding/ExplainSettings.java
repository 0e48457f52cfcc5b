package dev.holdfast.gateway.forwarding;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Controls access to the {@code x-holdfast-*} diagnostic response headers.
 *
 * @param secret requests with this value in {@code X-Holdfast-Explain} receive the response headers
 *     {@code x-holdfast-node}, {@code x-holdfast-zone}, {@code x-holdfast-attempts} and {@code x-holdfast-reason}. At
 *     least 16 characters; empty disables the headers
 */
@ConfigurationProperties("holdfast.gateway.explain")
public record ExplainSettings(@DefaultValue("") String secret) {

    /** A shorter secret could be guessed by brute force. */
    private static final int MIN_LENGTH = 16;

    public ExplainSettings {
        if (!secret.isEmpty() && secret.length() < MIN_LENGTH) {
            throw new IllegalArgumentException("holdfast.gateway.explain.secret must be empty or at least " + MIN_LENGTH
                    + " characters long (got " + secret.length() + ")");
        }
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "ExplainSettings[enabled=" + !secret.isEmpty() + "]";
    }
}
