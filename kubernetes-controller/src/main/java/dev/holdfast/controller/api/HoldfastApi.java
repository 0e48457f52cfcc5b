package dev.holdfast.controller.api;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.api.CertificateAuthorities;
import dev.holdfast.cli.api.ClientCertificate;
import dev.holdfast.cli.api.ControlEndpoint;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Terminal;
import dev.holdfast.cli.session.Environment;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * Calls the control services directly, so that the admin token does not pass through a gateway (ADR 44). Rotated tokens
 * and certificates are used without a restart. Not thread-safe.
 */
public final class HoldfastApi {

    private static final Logger log = LoggerFactory.getLogger(HoldfastApi.class);

    /** The prefix of the placeholders for secrets in the chart's manifests. */
    private static final String PLACEHOLDER_PREFIX = "DECLARED_SECRET_";

    @Option(names = "--region-server", required = true, description = "URL of region-service.")
    private String region = "";

    @Option(names = "--failover-server", required = true, description = "URL of failover-service.")
    private String failover = "";

    @Option(names = "--health-server", required = true, description = "URL of health-service.")
    private String health = "";

    @Option(names = "--token-file", required = true, description = "File that contains the admin token.")
    private Path tokenFile = Path.of("");

    @Option(names = "--tls-directory", description = "Directory with ca.crt, tls.crt and tls.key.")
    private @Nullable Path tlsDirectory;

    /** Connections are reused only while the factory remains the same. */
    private Optional<SSLSocketFactory> sockets = Optional.empty();

    private String certificates = "";

    /** Returns a client of region-service for immediate use. */
    public ApiClient region() {
        return connect(region);
    }

    /** Returns a client of failover-service for immediate use. */
    public ApiClient failover() {
        return connect(failover);
    }

    /** Returns the view of a cluster's primary; empty if the cluster does not exist, or has no primary yet. */
    public Optional<JsonNode> findPrimary(String cluster) {
        return failover().find(ApiPath.of("clusters", cluster, "primary"));
    }

    /**
     * Runs {@code holdfast apply}. A dry run that is inconclusive counts as done.
     *
     * @param secrets the value of each placeholder in the manifests
     */
    public Progress apply(String manifests, Map<String, String> secrets, List<String> options, boolean dryRun) {
        List<String> arguments = new ArrayList<>(List.of(
                "apply",
                "--filename=-",
                "--expand-env=" + PLACEHOLDER_PREFIX,
                "--server=" + region,
                "--failover-server=" + failover,
                "--health-server=" + health,
                "--token-file=" + tokenFile));
        if (tlsDirectory != null) {
            arguments.add("--ca-cert=" + tlsDirectory.resolve("ca.crt"));
            arguments.add("--client-cert=" + tlsDirectory.resolve("tls.crt"));
            arguments.add("--client-key=" + tlsDirectory.resolve("tls.key"));
        }
        arguments.addAll(options);
        if (dryRun) {
            arguments.add("--dry-run");
        }
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        Environment environment = Environment.ofProcess(
                        new Terminal(new PrintWriter(output), new PrintWriter(errors)), secrets)
                .withInput(new ByteArrayInputStream(manifests.getBytes(StandardCharsets.UTF_8)));
        int status = Holdfast.run(environment, arguments.toArray(String[]::new));
        if (!dryRun) {
            output.toString().lines().forEach(log::info);
        }
        if (status == ExitCode.OK.value() || status == ExitCode.INCONCLUSIVE.value()) {
            return Progress.DONE;
        }
        String reason = withoutCodes(errors.toString().replaceAll("error: | \\(stdin:[^)]*\\)", ""));
        // After a rotation, the services and this pod receive the new token at different times.
        return status == ExitCode.UNAVAILABLE.value() || status == ExitCode.DENIED.value()
                ? Progress.waiting(reason)
                : Progress.failed(reason);
    }

    /** Returns an error message on one line, and without the trace ID, which differs for each attempt. */
    static String withoutCodes(String message) {
        return message.replaceAll("\\(HTTP \\d+[^)]*\\)", "").strip().replaceAll("\\s+", " ");
    }

    private ApiClient connect(String url) {
        Path directory = tlsDirectory;
        if (directory != null) {
            Path certificate = directory.resolve("tls.crt");
            Path authorities = directory.resolve("ca.crt");
            String current = read(certificate) + read(authorities);
            if (!current.equals(certificates)) {
                sockets = Optional.of(CertificateAuthorities.trusting(
                        authorities, Optional.of(ClientCertificate.read(certificate, directory.resolve("tls.key")))));
                certificates = current;
            }
        }
        ControlEndpoint endpoint = new ControlEndpoint(url, read(tokenFile).strip());
        return new ApiClient(
                endpoint, endpoint::token, sockets, () -> UUID.randomUUID().toString());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "cannot read " + file + ": " + e, e);
        }
    }
}
