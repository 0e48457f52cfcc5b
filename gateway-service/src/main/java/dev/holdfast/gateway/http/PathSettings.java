package dev.holdfast.gateway.http;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Controls the handling of slashes that nodes interpret differently. Routing always treats them as slashes.
 *
 * @param normalize whether nodes receive the normalized path. Routes always match the normalized path
 * @param mergeSlashes whether consecutive slashes are forwarded as one
 * @param encodedSlashes whether {@code %2F}, {@code %5C} and backslashes are forwarded, decoded to slashes, or rejected
 *     with 400
 */
@ConfigurationProperties("holdfast.gateway.paths")
public record PathSettings(
        @DefaultValue("true") boolean normalize,
        @DefaultValue("false") boolean mergeSlashes,
        @DefaultValue("keep") EncodedSlashes encodedSlashes) {

    /** The handling of encoded slashes and backslashes in a path. */
    public enum EncodedSlashes {
        /** Forwards them unchanged. */
        KEEP,
        /** Forwards them as plain slashes. */
        DECODE,
        /** Rejects the request. */
        REJECT
    }
}
