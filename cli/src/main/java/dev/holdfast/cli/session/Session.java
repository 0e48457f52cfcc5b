package dev.holdfast.cli.session;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.CertificateAuthorities;
import dev.holdfast.cli.api.ClientCertificate;
import dev.holdfast.cli.api.ControlEndpoint;
import dev.holdfast.cli.api.IdentityProvider;
import dev.holdfast.cli.api.LocalQuickstart;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** One run of the command: its environment, its connection options, and the API client that they select. */
public final class Session {

    private static final String SERVER_VARIABLE = "HOLDFAST_SERVER";
    private static final String TOKEN_VARIABLE = "HOLDFAST_TOKEN";
    private static final String TOKEN_FILE_VARIABLE = "HOLDFAST_TOKEN_FILE";
    private static final String CA_VARIABLE = "HOLDFAST_CA_CERT";

    @Option(
            names = "--server",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "Control port of a gateway. Default: " + SERVER_VARIABLE + ", or a running quickstart.")
    private @Nullable String server;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "File that contains the token. Default: " + TOKEN_VARIABLE + " or " + TOKEN_FILE_VARIABLE + ".")
    private @Nullable Path tokenFile;

    @Option(
            names = "--ca-cert",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "Certificate authorities for HTTPS, in PEM format. Default: " + CA_VARIABLE + ", or the JDK's.")
    private @Nullable Path authoritiesFile;

    @Option(
            names = "--client-cert",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Client certificate in PEM format. Requires --client-key and --ca-cert.")
    private @Nullable Path certificateFile;

    @Option(
            names = "--client-key",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Unencrypted key of the client certificate, in PEM format.")
    private @Nullable Path keyFile;

    @Option(
            names = "--quickstart",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Use the quickstart with this data directory, and ignore the environment variables.")
    private @Nullable Path quickstartDirectory;

    private final Environment environment;
    private final Map<Path, String> tokens = new HashMap<>();
    private @Nullable ApiClient api;

    public Session(Environment environment) {
        this.environment = environment;
    }

    public Environment environment() {
        return environment;
    }

    public Terminal terminal() {
        return environment.terminal();
    }

    /**
     * Returns the client for the selected server.
     *
     * @throws CommandException if there is no server or no token
     */
    public synchronized ApiClient api() {
        if (api == null) {
            api = connectWithLogin().orElseGet(() -> connect(selectEndpoint()));
        }
        return api;
    }

    /**
     * Returns a client that sends the same credentials to another server of the installation.
     *
     * @throws CommandException if the URL is malformed, or there is no server or no token
     */
    public ApiClient api(String url) {
        return connect(new ControlEndpoint(url, selectEndpoint().token()));
    }

    ApiClient connect(ControlEndpoint endpoint) {
        return connect(endpoint, endpoint::token);
    }

    private ApiClient connect(ControlEndpoint endpoint, Supplier<String> token) {
        terminal().mask(endpoint.token());
        return new ApiClient(
                endpoint,
                token,
                endpoint.server().startsWith("https:") ? sockets().map(Supplier::get) : Optional.empty(),
                environment.newId());
    }

    private Optional<Supplier<SSLSocketFactory>> sockets() {
        Optional<Path> authorities = Optional.ofNullable(authoritiesFile)
                .or(() -> environment.variable(CA_VARIABLE).map(Path::of));
        Optional<KeyManager[]> identity = readIdentity(authorities.isPresent());
        return authorities.map(file -> () -> CertificateAuthorities.trusting(file, identity));
    }

    IdentityProvider identityProvider() {
        return new IdentityProvider(sockets().map(Supplier::get));
    }

    /** Returns the URL from the option or the environment, without a trailing slash. */
    Optional<String> namedServer() {
        return Optional.ofNullable(server)
                .or(() -> environment.variable(SERVER_VARIABLE))
                .map(ControlEndpoint::normalizeServer);
    }

    /** A login applies only to its own server, and only if no token or quickstart is named. */
    private Optional<ApiClient> connectWithLogin() {
        if (quickstartDirectory != null || namedToken().isPresent()) {
            return Optional.empty();
        }
        return StoredLogin.in(environment)
                .flatMap(login -> login.server()
                        .filter(url -> namedServer().map(url::equals).orElse(true))
                        .map(url -> {
                            IdentityProvider provider = identityProvider();
                            if (namedServer().isEmpty()) {
                                terminal().note("Using the login to " + url);
                            }
                            return connect(
                                    new ControlEndpoint(url, login.token(provider)), () -> login.token(provider));
                        }));
    }

    private Optional<String> namedToken() {
        return tokenFromOption()
                .or(() -> environment.variable(TOKEN_VARIABLE))
                .or(() -> environment.variable(TOKEN_FILE_VARIABLE).map(file -> readTokenOnce(Path.of(file))));
    }

    private Optional<KeyManager[]> readIdentity(boolean hasAuthorities) {
        if (certificateFile == null && keyFile == null) {
            return Optional.empty();
        }
        if (certificateFile == null || keyFile == null || !hasAuthorities) {
            throw CommandException.usage("a client certificate requires --client-cert, --client-key and --ca-cert");
        }
        return Optional.of(ClientCertificate.read(certificateFile, keyFile));
    }

    /** A quickstart's token is sent only to that quickstart. */
    private ControlEndpoint selectEndpoint() {
        if (quickstartDirectory != null) {
            LocalQuickstart quickstart = requireQuickstart(quickstartDirectory);
            return new ControlEndpoint(quickstart.server(), tokenFromOption().orElseGet(quickstart::adminToken));
        }
        Optional<String> token = namedToken();
        Optional<String> url = namedServer();
        if (url.isPresent()) {
            return new ControlEndpoint(
                    url.get(),
                    token.orElseThrow(() -> CommandException.usage("a token is required; set " + TOKEN_VARIABLE
                            + ", use --token-file or run `holdfast login`")));
        }
        LocalQuickstart quickstart = findQuickstart();
        terminal().note("Using the quickstart in " + quickstart.directory());
        return new ControlEndpoint(quickstart.server(), token.orElseGet(quickstart::adminToken));
    }

    private LocalQuickstart requireQuickstart(Path directory) {
        if (server != null) {
            throw CommandException.usage("--server and --quickstart are mutually exclusive");
        }
        LocalQuickstart quickstart = new LocalQuickstart(directory);
        if (!quickstart.isRunning()) {
            throw new CommandException(ExitCode.UNAVAILABLE, "no quickstart is ready in " + directory);
        }
        return quickstart;
    }

    private LocalQuickstart findQuickstart() {
        List<LocalQuickstart> running =
                environment.home().map(LocalQuickstart::findRunning).orElse(List.of());
        if (running.isEmpty()) {
            throw CommandException.usage("no server is set and no quickstart is running; set " + SERVER_VARIABLE
                    + " and " + TOKEN_VARIABLE + ", or start ./quickstart");
        }
        if (running.size() > 1) {
            throw CommandException.usage("several quickstarts are running; select one with --quickstart: "
                    + running.stream().map(each -> each.directory().toString()).collect(Collectors.joining(", ")));
        }
        return running.getFirst();
    }

    /** The file may be a pipe, which can be read only once. */
    private Optional<String> tokenFromOption() {
        return Optional.ofNullable(tokenFile).map(this::readTokenOnce);
    }

    private String readTokenOnce(Path file) {
        return tokens.computeIfAbsent(file, Session::readToken);
    }

    /** The message omits the name of the file, in case the user has passed the token itself. */
    private static String readToken(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot read the token file (" + e.getClass().getSimpleName() + ")",
                    e);
        }
    }
}
