package dev.holdfast.health.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.check.RedisCheck;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import reactor.core.publisher.Mono;

/** Sends {@code PING} to a Redis server, with {@code AUTH} and {@code ROLE} if the check declares them. */
record RedisProbe(SocketConnector connector) implements ProtocolProbe {

    /** The start of the {@code ROLE} response, which is an array whose first element is the role. */
    private static final Pattern ROLE = Pattern.compile("\\*\\d+\r\n\\$\\d+\r\n(\\w+)\r\n.*", Pattern.DOTALL);

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        HealthCheck check = target.check();
        Optional<RedisCheck.Role> role = check.redis().flatMap(RedisCheck::role);
        String request = check.authorization()
                        .map(password -> encodeCommand("AUTH", password.reveal()))
                        .orElse("")
                + encodeCommand("PING")
                + role.map(any -> encodeCommand("ROLE")).orElse("");
        return connector.exchange(
                target,
                state,
                request.getBytes(UTF_8),
                received -> evaluate(
                        new String(received, UTF_8), check.authorization().isPresent(), role));
    }

    /** Evaluates all data received so far, or returns empty if the response is incomplete. */
    static Optional<ProbeOutput> evaluate(String received, boolean authorized, Optional<RedisCheck.Role> role) {
        String rest = received;
        if (authorized) {
            int end = rest.indexOf("\r\n");
            if (end < 0) {
                return Optional.empty();
            }
            if (!rest.startsWith("+OK")) {
                return Optional.of(ProbeOutput.unexpected(
                        "Redis rejected the password: " + ProbeOutput.quoteExcerpt(rest.substring(0, end))));
            }
            rest = rest.substring(end + 2);
        }
        int end = rest.indexOf("\r\n");
        if (end < 0) {
            return Optional.empty();
        }
        if (!rest.startsWith("+PONG")) {
            return Optional.of(
                    ProbeOutput.unexpected("PING returned " + ProbeOutput.quoteExcerpt(rest.substring(0, end))));
        }
        return role.isEmpty()
                ? Optional.of(ProbeOutput.success("Redis returned PONG"))
                : evaluateRole(rest.substring(end + 2), role.get());
    }

    private static Optional<ProbeOutput> evaluateRole(String received, RedisCheck.Role expected) {
        if (received.startsWith("-") && received.endsWith("\r\n")) {
            return Optional.of(ProbeOutput.unexpected(
                    "Redis returned PONG, but ROLE failed: " + ProbeOutput.quoteExcerpt(received)));
        }
        Matcher matcher = ROLE.matcher(received);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        // The protocol still uses the old term.
        String actualRole = matcher.group(1).equals("slave") ? "replica" : matcher.group(1);
        String expectedRole = expected.name().toLowerCase(Locale.ROOT);
        String detail = "Redis returned PONG and is a " + actualRole;
        return Optional.of(
                actualRole.equals(expectedRole)
                        ? ProbeOutput.success(detail)
                        : ProbeOutput.unexpected(detail + ", not a " + expectedRole));
    }

    /** Encodes a command in RESP: an array of strings, each with its length in bytes. */
    private static String encodeCommand(String... words) {
        StringBuilder encoded = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            encoded.append("$" + word.getBytes(UTF_8).length + "\r\n" + word + "\r\n");
        }
        return encoded.toString();
    }
}
