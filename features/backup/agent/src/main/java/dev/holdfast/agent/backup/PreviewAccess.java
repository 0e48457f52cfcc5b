package dev.holdfast.agent.backup;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.HbaBlock;
import dev.holdfast.agent.postgres.process.LocalServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives a preview the client authentication and TLS settings that the copy would have after its installation: those of
 * the node's own server, or those in the backup if the node has no database.
 */
final class PreviewAccess {

    private static final List<String> TLS_SETTINGS = List.of(
            "ssl_cert_file",
            "ssl_key_file",
            "ssl_ca_file",
            "ssl_crl_file",
            "ssl_crl_dir",
            "ssl_dh_params_file",
            "ssl_ciphers",
            "ssl_ecdh_curve",
            "ssl_min_protocol_version",
            "ssl_max_protocol_version",
            "ssl_passphrase_command");

    private final EngineSettings settings;
    private final PostgresBinaries binaries;
    private final IsolatedServer server;
    private final Path data;
    private final Path configuration;
    private final Map<String, String> declared;

    /** {@code clusterParameters} take precedence over the agent's, and both over the configuration files. */
    PreviewAccess(
            LocalServer local,
            PostgresBinaries binaries,
            IsolatedServer server,
            Map<String, String> clusterParameters) {
        this.settings = local.settings();
        this.binaries = binaries;
        this.server = server;
        this.data = local.dataDirectory().mayExist() ? settings.data() : server.data();
        this.configuration = settings.configuration().orElse(data);
        this.declared = new HashMap<>(settings.parameters());
        this.declared.putAll(clusterParameters);
        this.declared.putAll(settings.credentials().tlsParameters());
    }

    /** Returns the server parameters, and writes any file that they refer to into the server's directory. */
    Map<String, String> prepare() throws IOException, PostgresException, InterruptedException {
        Map<String, String> parameters = new HashMap<>();
        parameters.put("listen_addresses", settings.network().listenAddresses());
        parameters.put("hba_file", hbaFile().toString());
        Path ident = configuration.resolve("pg_ident.conf");
        if (!Files.notExists(ident)) {
            parameters.put("ident_file", ident.toString());
        }
        addSetting(parameters, "krb_server_keyfile");
        addSetting(parameters, "ssl");
        if (!parameters.getOrDefault("ssl", "off").equals("off")) {
            for (String name : TLS_SETTINGS) {
                addSetting(parameters, name);
            }
        }
        parameters.replaceAll((name, value) -> name.matches("ssl_.*_(file|dir)") && !value.isEmpty()
                ? data.resolve(value).toString()
                : value);
        return parameters;
    }

    /** Prefers the original, whose includes are relative to it. A fenced node's file rejects clients. */
    private Path hbaFile() throws IOException {
        Path original = configuration.resolve("pg_hba.conf");
        String content = Files.notExists(original) ? "" : Files.readString(original);
        String desired = HbaBlock.applyTo(
                content,
                settings.credentials().username(),
                settings.credentials(),
                settings.network().replicationNetworks(),
                settings.network().hba(),
                false);
        if (desired.equals(content)) {
            return original;
        }
        Path copy = server.directory().resolve("preview_hba.conf");
        DurableFile.write(copy, desired);
        return copy;
    }

    /** {@code postgres -C} evaluates the configuration files whether or not their server is running. */
    private void addSetting(Map<String, String> parameters, String name)
            throws PostgresException, InterruptedException {
        Path file = configuration.resolve("postgresql.conf");
        if (declared.containsKey(name)) {
            parameters.put(name, declared.get(name));
        } else if (!Files.notExists(file)) {
            // Log messages would be mixed into the output.
            List<String> arguments = List.of(
                    "-C", name, "-D", data.toString(), "-c", "config_file=" + file, "-c", "log_min_messages=error");
            parameters.put(
                    name,
                    binaries.run(
                                    "postgres",
                                    arguments,
                                    Map.of(),
                                    settings.timeouts().start())
                            .strip());
        }
    }
}
