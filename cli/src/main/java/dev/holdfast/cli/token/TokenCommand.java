package dev.holdfast.cli.token;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.output.Column;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.output.Table;
import dev.holdfast.cli.session.ChangeCommand;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands that manage stored tokens. */
@Command(
        name = TokenCommand.NAME,
        description = "Create, list or revoke API tokens.",
        synopsisSubcommandLabel = "COMMAND")
public final class TokenCommand {

    public static final String NAME = "token";

    /** The scopes that a stored token can have. The others are for Holdfast's own processes. */
    enum Scope {
        READ,
        OPERATE,
        ADMIN,
        HEARTBEAT
    }

    /** Returns the commands to register below this one. */
    public static List<Object> subcommands(Session session) {
        return List.of(new Create(session), new ListTokens(session), new Revoke(session));
    }

    @Command(name = "create", description = "Create a token, and print its value. It cannot be shown again.")
    static final class Create extends ChangeCommand {

        @Parameters(paramLabel = "ID", description = "Name of the token, which the journal records.")
        private String id = "";

        @Option(
                names = "--scope",
                required = true,
                split = ",",
                paramLabel = "SCOPE",
                description = "read, operate, admin or heartbeat.")
        private List<Scope> scopes = new ArrayList<>();

        @Option(
                names = {"-l", "--cluster-label"},
                paramLabel = "KEY=VALUE",
                description = "Limit the token to the clusters that have all of these labels.")
        private Map<String, String> labels = new LinkedHashMap<>();

        @Option(names = "--expires-in", paramLabel = "DURATION", description = "How long it is valid. Default: 90d.")
        private @Nullable Duration lifetime;

        @Option(
                names = "--allow-network",
                split = ",",
                paramLabel = "NETWORK",
                description = "Limit a team's addresses to CIDR ranges, host names or patterns such as *.example.com.")
        private List<String> networks = new ArrayList<>();

        @Option(
                names = "--allow-port",
                split = ",",
                paramLabel = "RANGE",
                description = "Limit a team's listeners to ports such as 6000-6099.")
        private List<String> ports = new ArrayList<>();

        @Option(
                names = "--allow-directory",
                paramLabel = "PATH",
                description = "Let a team keep backups in or below this directory.")
        private List<String> directories = new ArrayList<>();

        @Option(
                names = "--allow-client-bundle",
                paramLabel = "NAME",
                description = "Let a team use this client certificate.")
        private List<String> bundles = new ArrayList<>();

        Create(Session session) {
            super(session);
        }

        @Override
        protected ApiPath path() {
            return ApiPath.of("tokens");
        }

        @Override
        protected ObjectNode body() {
            ObjectNode body = Json.object().put("id", id).put("expiresIn", Converters.formatDuration(lifetime));
            scopes.stream().map(Scope::name).forEach(body.putArray("scopes")::add);
            labels.forEach(body.putObject("clusterLabels")::put);
            ObjectNode allow = body.putObject("allow");
            networks.forEach(allow.putArray("networks")::add);
            ports.forEach(allow.putArray("ports")::add);
            directories.forEach(allow.putArray("directories")::add);
            bundles.forEach(allow.putArray("clientBundles")::add);
            return body;
        }

        /** Returns only the value, so that a script can capture it. */
        @Override
        protected String report(JsonNode token) {
            String created = "token/" + id + " created; it expires at " + Json.text(token, "expiresAt");
            if (!token.has("value")) {
                return created;
            }
            session.terminal().note(created + ". Save the value, because it is not shown again.");
            return Json.text(token, "value");
        }
    }

    @Command(name = "list", description = "List the tokens, without their values.")
    static final class ListTokens implements Runnable {

        private static final String COLUMNS = "id scopes clusterLabels expiresAt expired createdAt createdBy";

        @Mixin
        private OutputOptions output = new OutputOptions();

        private final Session session;

        ListTokens(Session session) {
            this.session = session;
        }

        @Override
        public void run() {
            ObjectNode page = Json.object();
            session.api().list(ApiPath.of("tokens"), Integer.MAX_VALUE).forEach(page.putArray("items")::add);
            output.print(
                    session.terminal(),
                    page,
                    () -> Table.of(Column.parse(COLUMNS), page.path("items")).toString());
        }
    }

    @Command(name = "revoke", description = "Revoke a token. Every gateway and service rejects it within 2 s.")
    static final class Revoke implements Runnable {

        @Parameters(paramLabel = "ID", description = "Name of the token.")
        private String id = "";

        @Mixin
        private DryRunOption dryRun = new DryRunOption();

        private final Session session;

        Revoke(Session session) {
            this.session = session;
        }

        @Override
        public void run() {
            session.api().delete(ApiPath.of("tokens", id), dryRun.isEnabled());
            session.terminal().print(dryRun.label("token/" + id + " revoked"));
        }
    }
}
