package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.api.VisibleText;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs pgBackRest on one repository, and turns its errors into exceptions. */
record PgBackRestCommand(
        String executable, BackupLocation location, EngineSettings settings, PostgresBinaries binaries) {

    private static final Logger log = LoggerFactory.getLogger(PgBackRestCommand.class);
    private static final JsonMapper MAPPER = HoldfastJson.jsonMapper();
    private static final Pattern LINE = Pattern.compile("\n");

    /** A listing is a single line of JSON, with an entry for each of possibly millions of segments. */
    private static final Pattern LINE_OR_ENTRY = Pattern.compile("\n|\\},");

    private static final Pattern PERCENT = Pattern.compile(", (\\d+)\\.\\d+%\\)");
    private static final Pattern LOG_PREFIX = Pattern.compile("^(P\\d+ +)?(ERROR|WARN|INFO|DETAIL): ");

    static final Duration QUERY_TIMEOUT = Duration.ofSeconds(25);

    /** The timeout of the job applies instead. */
    static final Duration UNLIMITED = Duration.ofDays(365);

    private static final int MAX_ERROR_LENGTH = 1500;
    private static final int MAX_DEFAULT_PROCESSES = 4;

    void transfer(List<String> prefix, List<String> arguments, String phase, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of("--process-max=" + processes(), "--log-level-console=detail"));
        progress.report(phase, Optional.of(0));
        run(prefix, all, UNLIMITED, line -> {
            if (line.contains("WARN: invalid page checksum")) {
                log.warn("pgBackRest: {}", line.substring(line.indexOf("invalid")));
            }
            Matcher percent = PERCENT.matcher(line);
            if (percent.find()) {
                progress.report(phase, Optional.of(Integer.valueOf(percent.group(1))));
            }
        });
    }

    int processes() {
        return location.settings()
                .parallelism()
                .orElse(Math.min(Runtime.getRuntime().availableProcessors(), MAX_DEFAULT_PROCESSES));
    }

    JsonNode queryJson(String... arguments) throws IOException, PostgresException, InterruptedException {
        String output = query(
                Stream.concat(Stream.of(arguments), Stream.of("--output=json")).toArray(String[]::new));
        try {
            return MAPPER.readTree(output);
        } catch (JacksonException e) {
            // With a wrong key, pgBackRest 2.55.1 quotes the decrypted bytes without escaping them.
            throw failure(arguments[0], "invalid JSON: " + output);
        }
    }

    String query(String... arguments) throws IOException, PostgresException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(arguments));
        // Each failed request is retried until this timeout, which is a minute by default.
        all.addAll(List.of("--io-timeout=5", "--log-level-console=error"));
        StringBuilder output = new StringBuilder();
        run(List.of(), all, QUERY_TIMEOUT, line -> output.append(line).append('\n'));
        return output.toString();
    }

    void run(List<String> prefix, List<String> arguments, Duration timeout, Consumer<String> output)
            throws IOException, PostgresException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(executable, "--no-config"));
        command.addAll(arguments);
        Map<String, String> environment = new HashMap<>(options(settings.data()));
        environment.putAll(Map.of(
                "PGHOST", "127.0.0.1", "PGPASSWORD", settings.credentials().peerPassword()));
        settings.credentials()
                .tls()
                .clientCertificate()
                .ifPresent(path ->
                        environment.putAll(Map.of("PGSSLMODE", "require", "PGSSLCERT", path, "PGSSLKEY", path)));
        environment.put("PGOPTIONS", PostgresClient.sessionOptions(binaries.majorVersion()));
        Pattern separator = arguments.contains("--recurse") ? LINE_OR_ENTRY : LINE;
        List<String> error = new CopyOnWriteArrayList<>();
        Optional<Integer> exitCode =
                Program.run(binaries.withUserPrefix(command), environment, timeout, separator, line -> {
                    // An error continues on the following lines that have no prefix.
                    boolean hasPrefix = LOG_PREFIX.matcher(line).find();
                    if (error.size() < 10 && (hasPrefix ? line.contains("ERROR: ") : !error.isEmpty())) {
                        error.add(LOG_PREFIX.matcher(line).replaceFirst("").strip());
                    }
                    output.accept(line);
                });
        if (exitCode.isEmpty()) {
            String advice = " s; check that the repository is reachable from node " + settings.node();
            throw failure(arguments.getFirst(), "no result within " + timeout.toSeconds() + advice);
        }
        if (exitCode.get() != 0) {
            throw failure(
                    arguments.getFirst(), error.isEmpty() ? "exit code " + exitCode.get() : String.join(" ", error));
        }
    }

    PostgresException failure(String command, String output) {
        String text = output.replaceAll("\\s+", " ").strip();
        // Data that is decrypted with the wrong key is reported as malformed, and quoted.
        if (text.contains("CryptoError") || (text.contains("FormatError") && text.contains(".info"))) {
            return new PostgresException(
                    "Cannot read the " + location + ": encryptionKey is wrong, missing or set for an"
                            + " unencrypted repository, or the repository's info files are damaged");
        }
        // After a partial write to a full disk, pgBackRest 2.55.1 reports the error number of an earlier call.
        String hint = text.contains("unable to write") ? ", whose disk or this node's may be full" : "";
        return new PostgresException("pgbackrest " + command + " failed on the " + location + hint + ": "
                + VisibleText.sanitize(text, MAX_ERROR_LENGTH));
    }

    Map<String, String> options(Path data) throws IOException {
        return PgBackRestEnvironment.of(location, settings, data);
    }
}
