package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.backup.BackupAgentApi;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupEngine;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

/** Drives the backup API of an {@link AgentUnderTest} as failover-service does. */
final class BackupNode implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    final AgentUnderTest agent;

    private final BackupEngine engine;

    /** An empty {@code pgbackrest} makes {@link #api} declare the built-in engine in every location. */
    BackupNode(String node, Path directory, Path binDir, String pgbackrest) throws IOException {
        agent = new AgentUnderTest(node, directory, binDir).with("holdfast.agent.backup.pgbackrest", pgbackrest);
        engine = pgbackrest.isEmpty() ? BackupEngine.BUILT_IN : BackupEngine.PGBACKREST;
    }

    static BackupLocation location(Map<String, Object> repository) {
        return new BackupLocation(
                new ClusterId("orders"),
                HoldfastJson.jsonMapper()
                        .convertValue(
                                Map.of("repository", repository, "retention", Map.of("fullBackups", 1)),
                                BackupSettings.class));
    }

    /** Creates a database that archives to the location and has an empty table {@code ledger}. */
    BackupNode create(BackupLocation location) throws SQLException {
        agent.start().execute(1, 1, new CommandAction.Create(BackupSettings.PARAMETERS));
        configure(location);
        agent.sql("CREATE TABLE ledger (id int PRIMARY KEY)");
        return this;
    }

    BackupAgentApi api() {
        BackupAgentApi client = agent.client(BackupAgentApi.class);
        ProxyFactory proxy = new ProxyFactory(BackupAgentApi.class, (MethodInterceptor) call -> {
            var arguments = call.getArguments();
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] instanceof BackupLocation location) {
                    arguments[i] = withEngine(location);
                }
            }
            return call.proceed();
        });
        proxy.setTarget(client);
        return (BackupAgentApi) proxy.getProxy();
    }

    private BackupLocation withEngine(BackupLocation location) {
        return new BackupLocation(location.cluster(), location.settings().withEngine(engine), location.selected());
    }

    void configure(BackupLocation location) {
        ArchiveStatus status = api().configureArchive(location);
        assertThat(status.error()).isEmpty();
        assertThat(status.enabled()).isTrue();
    }

    JobRequest request(BackupLocation location, JobAction action) {
        return new JobRequest(agent.node, withEngine(location), action, TIMEOUT);
    }

    JobStatus run(UUID id, BackupLocation location, JobAction action) {
        BackupAgentApi api = api();
        JobStatus status;
        do {
            status = api.runJob(id, request(location, action));
        } while (status.state() == JobStatus.State.RUNNING);
        return status;
    }

    JobStatus succeed(BackupLocation location, JobAction action) {
        JobStatus status = run(UUID.randomUUID(), location, action);
        assertThat(status.state()).as(status.detail()).isEqualTo(JobStatus.State.SUCCEEDED);
        return status;
    }

    /** Runs a job that must fail, and returns its error. */
    String fail(BackupLocation location, JobAction action) {
        JobStatus status = run(UUID.randomUUID(), location, action);
        assertThat(status.state()).as(status.detail()).isEqualTo(JobStatus.State.FAILED);
        System.out.println("Job error: " + status.detail());
        return status.detail();
    }

    Backup backUp(BackupLocation location, BackupType type) {
        succeed(location, new JobAction.TakeBackup(type, Optional.empty()));
        return api().catalog(location).backups().getLast();
    }

    /** Commits the rows, and returns the time after the commit. */
    Instant insert(int first, int last) throws SQLException {
        agent.sql("INSERT INTO ledger SELECT generate_series(" + first + ", " + last + ")");
        return OffsetDateTime.parse(agent.sql("SELECT to_json(clock_timestamp()) #>> '{}'"))
                .toInstant();
    }

    /** Returns the number of rows and the highest ID. */
    String ledger() throws SQLException {
        return agent.sql("SELECT count(*) || '/' || coalesce(max(id), 0) FROM ledger");
    }

    static JobAction stage(RecoveryTarget target) {
        return new JobAction.StageRestore(target, 0, Optional.empty(), Map.of(), Optional.empty());
    }

    /** Restores the node in a new epoch. */
    void restore(long epoch, BackupLocation location, RecoveryTarget target) {
        install(epoch, location, succeed(location, stage(target)).id());
    }

    /** Replaces the node's data with what the job has staged. */
    void install(long epoch, BackupLocation location, UUID job) {
        agent.execute(epoch, 1, new CommandAction.Fence(CommandAction.FenceMode.FAST));
        agent.execute(epoch, 2, new CommandAction.Restore(job, BackupSettings.PARAMETERS, SyncQuorum.NONE));
        configure(location);
    }

    @Override
    public void close() throws IOException {
        agent.close();
    }
}
