package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.objects.InitdbOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs {@code initdb}. */
record Initdb(EngineSettings settings, PostgresBinaries binaries) {

    void run(Path directory, Optional<InitdbOptions> options) throws PostgresException, InterruptedException {
        Path passwordFile = directory.resolveSibling(directory.getFileName() + ".password");
        List<String> arguments = new ArrayList<>(List.of("-D", directory.toString()));
        arguments.addAll(List.of("-U", settings.credentials().username(), "-A", "scram-sha-256"));
        arguments.addAll(List.of("--pwfile", passwordFile.toString(), "-E", "UTF8", "--data-checksums"));
        arguments.addAll(options.map(Initdb::localeArguments).orElse(List.of("--locale=C")));
        binaries.createDirectory(directory);
        try {
            DurableFile.writeOwnedBy(
                    directory, passwordFile, settings.credentials().password());
            try {
                binaries.run("initdb", arguments, Map.of(), settings.timeouts().start());
            } finally {
                Files.deleteIfExists(passwordFile);
            }
        } catch (IOException e) {
            throw new PostgresException("Cannot create the new data directory: " + e.getMessage(), e);
        }
    }

    /** Other providers leave messages and formats to the C library, where only the locale C is sure to exist. */
    private static List<String> localeArguments(InitdbOptions options) {
        return switch (options.localeProvider()) {
            case LIBC -> List.of("--locale=" + options.locale());
            case ICU -> List.of("--locale=C", "--locale-provider=icu", "--icu-locale=" + options.locale());
            case BUILTIN -> List.of("--locale=C", "--locale-provider=builtin", "--builtin-locale=" + options.locale());
        };
    }
}
