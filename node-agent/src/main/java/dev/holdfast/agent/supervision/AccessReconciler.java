package dev.holdfast.agent.supervision;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.CertificateSettings;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.access.CertificateFiles;
import dev.holdfast.agent.postgres.access.InternalRoles;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.LocalServer;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the server's certificate, the internal roles and the superuser's password current, with or without a control
 * plane. Not thread-safe.
 */
public final class AccessReconciler {

    /** The name of the task that copies the certificate files. */
    public static final String INSTALL = "install the certificate";

    private static final String ROLES = "set up the internal roles";

    private final PostgresEngine engine;
    private final CommandExecutor executor;
    private final CertificateFiles files;
    private final InternalRoles roles;
    private final EngineSettings.Credentials credentials;

    /** Counts changes of the copies. Starts ahead, because the previous agent process may have died before a reload. */
    private long installed = 1;

    private final AtomicLong loaded = new AtomicLong();
    private Optional<Inputs> reconciled = Optional.empty();

    /** What the roles depend on. A quiet server has written no WAL, so its roles are unchanged. */
    private record Inputs(String password, OptionalLong quietPeriod) {}

    public AccessReconciler(
            PostgresEngine engine, CommandExecutor executor, CertificateSettings settings, InstantSource clock) {
        this.engine = engine;
        this.executor = executor;
        this.files = new CertificateFiles(settings, engine.binaries(), clock);
        this.roles = new InternalRoles(engine.localServer(), settings);
        this.credentials = engine.localServer().settings().credentials();
    }

    /** Runs each task once. A task that fails is reported as a problem, and repeated by the next call. */
    public void reconcile() {
        engine.problems().run(INSTALL, () -> {
            if (files.update()) {
                installed++;
            }
        });
        engine.problems().run("renew the certificate", files::requireNotExpiring);
        if (credentials.usesCertificate()) {
            engine.problems().run("read the password", credentials.superuserPassword()::refresh);
        }
        AgentRecord record = executor.record();
        if (record.assignment().isEmpty()
                || record.fenced().isPresent()
                || !engine.localServer().isReady()) {
            engine.problems().clear(ROLES);
            return;
        }
        if (record.servesAsPrimary()) {
            engine.problems().run(ROLES, this::reconcileRoles);
        }
        reload(record);
    }

    private void reconcileRoles() throws PostgresException {
        LocalServer local = engine.localServer();
        Inputs inputs = new Inputs(credentials.password(), local.activity().quietPeriod());
        if (inputs.quietPeriod().isPresent() && reconciled.equals(Optional.of(inputs))) {
            return;
        }
        // A node is assigned the primary role before its promotion.
        if (local.queryValue("SELECT 1 WHERE NOT pg_is_in_recovery()").isPresent()) {
            roles.reconcile();
            reconciled = Optional.of(inputs);
        }
    }

    /** Waits for commands, because some write settings that the server must not load yet. */
    private void reload(AgentRecord record) {
        long generation = installed;
        if (loaded.get() == generation) {
            return;
        }
        executor.runIfIdle("reload the PostgreSQL certificate", current -> {
            // A command may have completed since the record was read.
            boolean hasAssignedRole = current.equals(record)
                    && current.servesAsPrimary() != engine.queries().isMarkedAsStandby();
            if (hasAssignedRole && engine.localServer().configuration().reloadAccess(current.upstreamAddress())) {
                loaded.set(generation);
            }
        });
    }
}
