package dev.holdfast.model.check;

import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The data that a TCP or TLS check sends and expects after connecting.
 *
 * @param send text sent after connecting. Defaults to none, for servers that send first.
 * @param expect text required in the response. Defaults to none, so connecting is sufficient.
 */
public record TcpCheck(
        Optional<@Size(min = 1, max = 4096) String> send, Optional<@Size(min = 1, max = 4096) String> expect) {}
