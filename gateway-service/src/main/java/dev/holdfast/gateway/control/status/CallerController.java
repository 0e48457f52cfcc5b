package dev.holdfast.gateway.control.status;

import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.platform.authentication.TokenIntrospector;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tells callers who they are. */
@RestController
@Tag(name = "Status")
final class CallerController {

    @GetMapping("/api/v1/caller")
    @Operation(
            operationId = "getCaller",
            summary = "Get the caller",
            description = "Returns the name and the permissions of the token.")
    TokenHolder caller(Authentication caller) {
        return TokenIntrospector.holderOf(caller).orElseThrow();
    }
}
