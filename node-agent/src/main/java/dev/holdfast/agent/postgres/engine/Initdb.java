package dev.holdfast.agent.postgres.engine;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.ActionResult;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.DataDirectoryCopier;
import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.clone.InPlaceRewind;
import dev.holdfast.agent.postgres.clone.LeftoverWalArchiver;
import dev.holdfast.agent.postgres.clone.StagedRestore;
import dev.holdfast.agent.postgres.clone.WalFetcher;
import dev.holdfast.agent.postgres.config.DriftLog;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.agent.postgres.config.SettingOverrides;
import dev.holdfast.agent.postgres.process.GracefulShutdown;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.RestartDeduplicator;
import dev.holdfast.agent.postgres.process.ServerLog;
import dev.holdfast.agent.postgres.process.ServerMonitor;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.replication.DivergedWalTracker;
import dev.holdfast.agent.postgres.replication.DurabilityAudit;
import dev.holdfast.agent.postgres.replication.FailoverPrerequisites;
import dev.holdfast.agent.postgres.replication.Promoter;
import dev.holdfast.agent.postgres.replication.RejoinGate;
import dev.holdfast.agent.postgres.replication.StandbySetup;
import dev.holdfast.agent.postgres.replication.StandbyStarter;
import dev.holdfast.agent.postgres.replication.SyncQuorumApplier;
import dev.holdfast.agent.postgres.replication.WriteVerifier;
import dev.holdfast.agent.process.UnprivilegedUser;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.agent.ReloadResponse;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.postgres.DivergedWal;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeParameters;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@code initdb}. */
final class Initdb {

    private final EngineSettings settings;
    private final PostgresBinaries binaries;


    Initdb(EngineSettings settings, PostgresBinaries binaries) {
        this.settings = settings;
        this.binaries = binaries;
    }


    void run(Path directory, Optional<InitdbOptions> options)
            throws PostgresException, InterruptedException {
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
