package dev.holdfast.gateway.forwarding;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What becomes of slashes that nodes understand in different ways. For routes they count as slashes in any case.
 *
 * @param normalize whether nodes receive the normalized path; default true. Routes always match the normalized path
 * @param mergeSlashes whether several slashes in a row go to nodes as one; default false: as they are
 * @param encodedSlashes what is done with {@code %2F}, and with backslashes; default {@link EncodedSlashes#KEEP}
 */
@ConfigurationProperties("holdfast.gateway.paths")
public record PathSettings(
        @DefaultValue("true") boolean normalize,
        @DefaultValue("false") boolean mergeSlashes,
        @DefaultValue("keep") EncodedSlashes encodedSlashes) {

    /** What is done with a slash that belongs to a name, or pretends to. */
    public enum EncodedSlashes {
        /** It goes to the node as it is. */
        KEEP,
        /** It goes to the node as a slash. */
        DECODE,
        /** Such a request is refused. */
        REFUSE
    }
}
