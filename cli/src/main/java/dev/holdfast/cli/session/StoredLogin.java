package dev.holdfast.cli.session;

import dev.holdfast.cli.api.IdentityProvider;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The result of {@code holdfast login}, in a file that only its owner can read. */
final class StoredLogin {

    /** A token must outlast the request that it is sent with. */
    private static final Duration RENEWAL_MARGIN = Duration.ofSeconds(20);

    private final Environment environment;
    private final Path file;

    private StoredLogin(Environment environment, Path file) {
        this.environment = environment;
        this.file = file;
    }

    /** Returns empty if the environment names no directory for the file. */
    static Optional<StoredLogin> in(Environment environment) {
        return environment
                .variable("XDG_CONFIG_HOME")
                .map(Path::of)
                .or(() -> environment.variable("HOME").map(home -> Path.of(home, ".config")))
                .map(directory -> new StoredLogin(
                        environment, directory.resolve("holdfast").resolve("login.json")));
    }

    /** Returns the server to which the user is logged in. The tokens must be sent to no other. */
    Optional<String> server() {
        return Files.exists(file) ? Optional.of(Json.text(read(), "server")) : Optional.empty();
    }

    /** Returns the access token, and first renews it if it is about to expire. */
    synchronized String token(IdentityProvider provider) {
        ObjectNode login = read();
        if (environment.clock().instant().plus(RENEWAL_MARGIN).getEpochSecond()
                >= login.path("expiresAt").asLong(0)) {
            JsonNode response = provider.post(
                    Json.text(login, "tokenEndpoint"),
                    Map.of(
                            "grant_type",
                            "refresh_token",
                            "client_id",
                            Json.text(login, "clientId"),
                            "refresh_token",
                            Json.text(login, "refreshToken")));
            if (!response.hasNonNull("access_token")) {
                throw new CommandException(
                        ExitCode.DENIED,
                        "the login has expired (" + IdentityProvider.errorOf(response) + "); run `holdfast login`");
            }
            save(login, response);
        }
        return Json.text(login, "accessToken");
    }

    /**
     * Adds the tokens to {@code login}, and stores it.
     *
     * @param login has {@code server}, {@code clientId} and {@code tokenEndpoint}
     * @param response of the token endpoint
     */
    void save(ObjectNode login, JsonNode response) {
        login.put("accessToken", Json.text(response, "access_token"))
                .put(
                        "expiresAt",
                        environment.clock().instant().getEpochSecond()
                                + response.path("expires_in").asLong(Integer.MAX_VALUE));
        if (response.hasNonNull("refresh_token")) {
            login.put("refreshToken", Json.text(response, "refresh_token"));
        }
        try {
            // A temporary file is readable only by its owner.
            Path temporary = Files.createTempFile(Files.createDirectories(file.resolveSibling("")), "login", ".tmp");
            Files.move(Files.writeString(temporary, Json.compact(login)), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "cannot write " + file + ": " + e, e);
        }
    }

    /** Returns whether there was a login. */
    boolean delete() {
        try {
            return Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "cannot delete " + file + ": " + e, e);
        }
    }

    private ObjectNode read() {
        try {
            return Json.parse(Files.readString(file)).asObject();
        } catch (IOException | JacksonException e) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot read " + file + "; run `holdfast logout` and log in again", e);
        }
    }
}
