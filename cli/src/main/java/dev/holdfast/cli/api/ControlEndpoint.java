package dev.holdfast.cli.api;

import dev.holdfast.cli.exit.CommandException;
import java.util.regex.Pattern;

/**
 * The control port of a gateway, and the token to send to it. No error message repeats either input, because a URL that
 * was pasted from the console also contains a token.
 *
 * @param server an HTTP or HTTPS URL without a trailing slash
 */
public record ControlEndpoint(String server, String token) {

    private static final Pattern SERVER = Pattern.compile("https?://[-\\w.\\[\\]:]+(/[-\\w.~/]*)?");

    private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]+");

    /** @throws CommandException if the URL or the token is malformed */
    public ControlEndpoint {
        server = normalizeServer(server);
        if (!TOKEN.matcher(token).matches()) {
            throw CommandException.usage("the token must be one word of ASCII characters, without \"Bearer\"");
        }
    }

    /**
     * Returns the URL without a trailing slash.
     *
     * @throws CommandException if it is malformed
     */
    public static String normalizeServer(String server) {
        if (!SERVER.matcher(server).matches()) {
            throw CommandException.usage("the server must be an http or https URL without credentials, a query or a"
                    + " fragment, such as http://127.0.0.1:9000");
        }
        return server.endsWith("/") ? server.substring(0, server.length() - 1) : server;
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return server;
    }
}
