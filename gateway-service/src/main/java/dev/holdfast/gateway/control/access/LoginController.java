package dev.holdfast.gateway.control.access;

import dev.holdfast.platform.authentication.OidcSettings;
import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tells the console, which has no token yet, whether and where users can sign in. */
@RestController
@Hidden
public final class LoginController {

    static final String PATH = "/login.json";

    /** All fields are absent if the console cannot sign in with OpenID Connect. */
    record Login(Optional<URI> issuer, Optional<String> clientId, Optional<String> scope) {}

    private final OidcSettings settings;

    LoginController(OidcSettings settings) {
        this.settings = settings;
    }

    @GetMapping(path = PATH, produces = MediaType.APPLICATION_JSON_VALUE)
    Login login() {
        return settings.issuer().isPresent() && settings.clientId().isPresent()
                ? new Login(
                        settings.issuer(), settings.clientId(), Optional.of(String.join(" ", settings.loginScopes())))
                : new Login(Optional.empty(), Optional.empty(), Optional.empty());
    }
}
