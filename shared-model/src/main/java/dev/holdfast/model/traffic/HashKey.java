package dev.holdfast.model.traffic;

import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The request attribute for consistent hashing. The client's source address is used if a request lacks the attribute or
 * none is declared.
 *
 * @param header name of the header to hash. Requests without it use the client address.
 * @param cookie name of the cookie to hash. Requests without it use the client address.
 */
public record HashKey(
        Optional<@Size(max = 100) @Pattern(regexp = TOKEN, message = TOKEN_MESSAGE) String> header,
        Optional<@Size(max = 100) @Pattern(regexp = TOKEN, message = TOKEN_MESSAGE) String> cookie) {

    public static final String TOKEN = "[A-Za-z0-9!#$%&'*+.^_`|~-]+";

    public static final String TOKEN_MESSAGE = "must be a name without spaces, such as X-User";
}
