package dev.holdfast.platform.authentication;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.holdfast.api.access.Scope;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The token with which the agents of one cluster call the control services: the cluster's ID and up to three values that
 * are derived from service tokens, separated by periods. One valid value suffices, so processes can load a rotation in
 * any order.
 */
final class ClusterToken {

    private static final Pattern FORMAT = Pattern.compile("([a-z0-9-]{1,63})\\.([0-9a-f]{64}(?:\\.[0-9a-f]{64}){0,2})");

    private ClusterToken() {}

    /** Returns the ID of the cluster; empty if the token is not valid for this service token. */
    static Optional<String> verify(String token, String serviceToken) {
        Matcher matcher = FORMAT.matcher(token);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        byte[] expected =
                Scope.AGENT.deriveToken(matcher.group(1), serviceToken).getBytes(US_ASCII);
        if (Stream.of(matcher.group(2).split("\\.", -1))
                .noneMatch(value -> MessageDigest.isEqual(value.getBytes(US_ASCII), expected))) {
            return Optional.empty();
        }
        return Optional.of(matcher.group(1));
    }
}
