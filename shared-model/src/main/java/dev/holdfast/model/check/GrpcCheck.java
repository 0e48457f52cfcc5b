package dev.holdfast.model.check;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/**
 * The settings of a gRPC check.
 *
 * @param service service name to check. Defaults to empty, which checks the whole server.
 * @param tls whether to connect with TLS. Defaults to {@code false}.
 */
public record GrpcCheck(
        @Size(max = 500) @Pattern(regexp = "[\\x21-\\x7e]*", message = "must be visible ASCII without spaces")
        String service,

        Boolean tls) {

    public static final GrpcCheck DEFAULT = new GrpcCheck("", false);

    public GrpcCheck {
        service = requireNonNullElse(service, "");
        tls = requireNonNullElse(tls, false);
    }
}
