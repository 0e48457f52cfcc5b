package dev.holdfast.model.check;

import jakarta.validation.constraints.Size;
import java.util.Optional;

/**
 * The data that a TCP or TLS check sends and expects after connecting.
 *
 * @param send default: nothing, for servers that send first
 * @param expect text that the response must contain; default: connecting is sufficient
 */
public record TcpCheck(
        Optional<@Size(min = 1, max = 4096) String> send, Optional<@Size(min = 1, max = 4096) String> expect) {}
