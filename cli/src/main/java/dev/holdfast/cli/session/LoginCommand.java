package dev.holdfast.cli.session;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.api.ControlEndpoint;
import dev.holdfast.cli.api.IdentityProvider;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Signs in with the device authorization grant (RFC 8628). */
@Command(
        name = "login",
        description =
                "Sign in with OpenID Connect. Later commands use this server and login unless they are given a token.")
public final class LoginCommand implements Runnable {

    private static final int DEFAULT_INTERVAL_SECONDS = 5;

    private final Session session;

    public LoginCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        StoredLogin stored = StoredLogin.in(session.environment())
                .orElseThrow(() -> CommandException.usage("set HOME or XDG_CONFIG_HOME, where the login is stored"));
        String server = session.namedServer()
                .or(stored::server)
                .orElseThrow(() -> CommandException.usage("name the gateway with --server or HOLDFAST_SERVER"));
        IdentityProvider provider = session.identityProvider();
        JsonNode settings = provider.settingsOf(server);
        JsonNode metadata = provider.discover(text(settings, "issuer"));
        if (!metadata.hasNonNull("device_authorization_endpoint")) {
            throw CommandException.usage(text(settings, "issuer") + " does not support the device flow; use a token");
        }
        ObjectNode login = Json.object()
                .put("server", server)
                .put("clientId", text(settings, "clientId"))
                .put("tokenEndpoint", text(metadata, "token_endpoint"));
        // RFC 8628 has no PKCE, but Keycloak 26 requires it of a client that is configured for it. Others ignore it.
        String verifier = session.environment().newId().get()
                + session.environment().newId().get();
        JsonNode device = provider.post(
                text(metadata, "device_authorization_endpoint"),
                Map.of(
                        "client_id",
                        text(login, "clientId"),
                        "scope",
                        text(settings, "scope"),
                        "code_challenge",
                        challengeOf(verifier),
                        "code_challenge_method",
                        "S256"));
        if (!device.hasNonNull("device_code")) {
            throw new CommandException(
                    ExitCode.DENIED, "the provider rejects the device flow: " + IdentityProvider.errorOf(device));
        }
        session.terminal()
                .note("Open "
                        + text(
                                device,
                                device.has("verification_uri_complete")
                                        ? "verification_uri_complete"
                                        : "verification_uri")
                        + " and confirm the code " + text(device, "user_code"));
        JsonNode tokens = awaitTokens(provider, login, device, verifier);
        JsonNode caller = session.connect(new ControlEndpoint(server, text(tokens, "access_token")))
                .get(ApiPath.of("caller"));
        stored.save(login, tokens);
        session.terminal().print("Logged in to " + server + " as " + text(caller, "name"));
    }

    private JsonNode awaitTokens(IdentityProvider provider, JsonNode login, JsonNode device, String verifier) {
        Map<String, String> request = Map.of(
                "grant_type",
                "urn:ietf:params:oauth:grant-type:device_code",
                "client_id",
                text(login, "clientId"),
                "device_code",
                text(device, "device_code"),
                "code_verifier",
                verifier);
        int interval = Math.max(1, device.path("interval").asInt(DEFAULT_INTERVAL_SECONDS));
        for (int waited = 0; waited < device.path("expires_in").asInt(0); waited += interval) {
            session.environment().sleeper().accept(Duration.ofSeconds(interval));
            JsonNode response = provider.post(text(login, "tokenEndpoint"), request);
            if (response.hasNonNull("access_token")) {
                return response;
            }
            if (text(response, "error").equals("slow_down")) {
                interval += DEFAULT_INTERVAL_SECONDS;
            } else if (!text(response, "error").equals("authorization_pending")) {
                throw new CommandException(ExitCode.DENIED, "the login failed: " + IdentityProvider.errorOf(response));
            }
        }
        throw new CommandException(ExitCode.TIMEOUT, "the code has expired; run `holdfast login` again");
    }

    private static String challengeOf(String verifier) {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(
                            MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }
}
