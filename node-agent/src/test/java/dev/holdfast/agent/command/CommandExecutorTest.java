package dev.holdfast.agent.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandAction.FenceMode;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FencingToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandExecutorTest {

    private static final CommandAction FENCE = new CommandAction.Fence(FenceMode.FAST);

    @TempDir
    private Path directory;

    private final List<String> executed = new CopyOnWriteArrayList<>();

    private final CountDownLatch blocked = new CountDownLatch(1);

    private volatile boolean satisfied;

    private volatile boolean leaseFails;

    private volatile boolean leaseHeld;

    private volatile Class<? extends CommandAction> blockingAction = CommandAction.Resume.class;

    /** Records the actions. Actions of the blocking type, by default Resume, block until they are canceled. */
    private final CommandHandler handler = new CommandHandler() {
        @Override
        public boolean isSatisfied(AgentCommand command, AgentRecord record) {
            return satisfied;
        }

        @Override
        public Result execute(AgentCommand command, AgentRecord record) throws PostgresException, InterruptedException {
            executed.add(command.action().getClass().getSimpleName());
            if (leaseFails && command.action() instanceof CommandAction.Lease) {
                throw new PostgresException("cannot start the watchdog");
            }
            if (command.action() instanceof CommandAction.Lease) {
                leaseHeld = true;
            }
            if (blockingAction.isInstance(command.action())) {
                blocked.countDown();
                new CountDownLatch(1).await();
            }
            return new Result("done", Optional.empty(), Optional.empty());
        }

        @Override
        public void fence() {
            executed.add("self");
        }

        @Override
        public void releaseLease() {
            leaseHeld = false;
        }
    };

    @Test
    void rejectsCommandThatCannotBePersisted() throws Exception {
        CommandExecutor executor = executor(Duration.ofSeconds(10));
        Files.createDirectories(directory.resolve("agent-record.json.new/in-the-way"));

        assertThatThrownBy(() -> executor.submit(CommandDeciderTest.command(1, 1, FENCE)))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(ProblemCode.COMMAND_NOT_PERSISTED));

        assertThat(executed).isEmpty();
        assertThat(executor.record().accepted()).isEqualTo(new FencingToken(0, 0));
        assertThat(executor.isIdle()).isTrue();
    }

    @Test
    void stopsServerIfImmediateFenceCannotBePersisted() throws Exception {
        CommandExecutor executor = executor(Duration.ofSeconds(10));
        Files.createDirectories(directory.resolve("agent-record.json.new/in-the-way"));
        AgentCommand fence = CommandDeciderTest.command(1, 1, new CommandAction.Fence(FenceMode.IMMEDIATE));

        assertThatThrownBy(() -> executor.submit(fence)).isInstanceOf(ProblemException.class);

        Awaitility.await().until(executor::isIdle);
        assertThat(executed).containsExactly("self");
        assertThat(executor.record().fenced()).isPresent();
        assertThat(executor.record().accepted()).isEqualTo(new FencingToken(0, 0));
    }

    @Test
    void selfFencesEvenIfRecordCannotBeWritten() throws Exception {
        CommandExecutor executor = executor(Duration.ofSeconds(10));
        Files.createDirectories(directory.resolve("agent-record.json.new/in-the-way"));

        executor.fenceSelf("isolated");

        Awaitility.await().until(() -> executed.equals(List.of("self")));
        assertThat(executor.record().fenced()).isPresent();
    }

    @Test
    void selfFencesWhileSteppingDown() throws Exception {
        blockingAction = CommandAction.Fence.class;
        CommandExecutor executor = executor(Duration.ofMillis(1));
        executor.submit(CommandDeciderTest.command(1, 1, FENCE));
        blocked.await();
        assertThat(executor.isSteppingDown()).isTrue();

        executor.fenceSelf("isolated");
        executor.fenceSelf("still isolated");

        assertThat(executor.isSteppingDown()).isFalse();
        Awaitility.await().until(executor::isIdle);
        assertThat(executed).containsExactly("Fence", "self");
        assertThat(executor.record().fenced().orElseThrow().reason()).isEqualTo("isolated");
    }

    @Test
    void doesNotReexecuteSatisfiedCommandAfterRestart() throws Exception {
        AgentCommand command = CommandDeciderTest.command(3, 1, new CommandAction.Create());
        CommandResponse first = executor(Duration.ofSeconds(10)).submit(command);
        AgentRecord before = executor(Duration.ofSeconds(10)).record();

        CommandExecutor restarted = executor(Duration.ofSeconds(10));
        restarted.resumeAfterRestart();
        satisfied = true;

        assertThat(restarted.submit(command).outcome()).isEqualTo(first.outcome());
        assertThat(executed).containsExactly("Create");
        assertThat(restarted.record()).isEqualTo(before);
        assertThat(restarted.record().assignment().orElseThrow().role()).isEqualTo(PostgresRole.PRIMARY);
    }

    @Test
    void reexecutesRepeatedCommandThatIsNoLongerSatisfied() throws Exception {
        CommandExecutor executor = executor(Duration.ofSeconds(10));
        executor.submit(CommandDeciderTest.command(3, 1, FENCE));
        executor.submit(CommandDeciderTest.command(3, 1, FENCE));

        assertThat(executed).containsExactly("Fence", "Fence");
    }

    @Test
    void persistsTokenOfSatisfiedCommandWithoutExecuting() throws Exception {
        CommandExecutor executor = executor(Duration.ofSeconds(10));
        satisfied = true;

        CommandResponse response = executor.submit(CommandDeciderTest.command(3, 8, FENCE));

        assertThat(response.outcome()).isEqualTo(CommandOutcome.DONE);
        assertThat(response.fencingToken()).isEqualTo(new FencingToken(3, 8));
        assertThat(executed).isEmpty();
        assertThat(executor(Duration.ofSeconds(10)).record().accepted()).isEqualTo(new FencingToken(3, 8));
    }

    @Test
    void joinedCommandTakesHigherToken() throws Exception {
        CommandExecutor executor = executor(Duration.ofMillis(1));
        executor.submit(CommandDeciderTest.command(1, 1, new CommandAction.Resume()));
        blocked.await();

        CommandResponse joined = executor.submit(CommandDeciderTest.command(1, 2, new CommandAction.Resume()));

        assertThat(joined.fencingToken()).isEqualTo(new FencingToken(1, 2));
        assertThat(joined.outcome()).isEqualTo(CommandOutcome.IN_PROGRESS);
        assertThat(executed).containsExactly("Resume");
        executor.submit(CommandDeciderTest.command(1, 3, FENCE));
        Awaitility.await().until(executor::isIdle);
        assertThat(executor.record().accepted()).isEqualTo(new FencingToken(1, 3));
    }

    @Test
    void fenceCancelsRunningCommand() throws Exception {
        CommandExecutor executor = executor(Duration.ofMillis(1));
        AgentCommand resume = CommandDeciderTest.command(1, 1, new CommandAction.Resume());
        assertThat(executor.submit(resume).outcome()).isEqualTo(CommandOutcome.IN_PROGRESS);
        blocked.await();

        executor.submit(CommandDeciderTest.command(1, 1, FENCE));
        Awaitility.await().until(executor::isIdle);

        assertThat(executed).containsExactly("Resume", "Fence");
        assertThat(executor.record().fenced()).isPresent();
    }

    @Test
    void leaseCancelsNothingAndIsRecordedOnlyOnSuccess() throws Exception {
        CommandExecutor executor = executor(Duration.ofMillis(1));
        satisfied = true;
        executor.submit(CommandDeciderTest.command(1, 1, new CommandAction.Create()));
        Awaitility.await().until(executor::isIdle);
        satisfied = false;
        executor.submit(CommandDeciderTest.command(1, 2, new CommandAction.Resume()));
        blocked.await();

        leaseFails = true;
        CommandAction lease = new CommandAction.Lease("one", Duration.ofSeconds(10));
        assertThat(executor.submit(CommandDeciderTest.command(1, 3, lease)).outcome())
                .isEqualTo(CommandOutcome.FAILED);
        assertThat(executor.record().leasedIn()).isEmpty();
        leaseFails = false;
        assertThat(executor.submit(CommandDeciderTest.command(1, 3, lease)).outcome())
                .isEqualTo(CommandOutcome.DONE);

        assertThat(executor.isIdle()).isFalse();
        assertThat(executor(Duration.ofSeconds(1)).record().leasedIn()).contains(1L);
        executor.submit(CommandDeciderTest.command(1, 4, FENCE));
        Awaitility.await().until(executor::isIdle);
    }

    @Test
    void releasesLeaseBeforeReleaseIsDone() throws Exception {
        CommandExecutor executor = leasedPrimary();

        CommandResponse response = executor.submit(CommandDeciderTest.command(1, 3, new CommandAction.Release()));

        assertThat(response.outcome()).isEqualTo(CommandOutcome.DONE);
        assertThat(leaseHeld).isFalse();
    }

    @Test
    void keepsLeaseIfReleaseCannotBePersisted() throws Exception {
        CommandExecutor executor = leasedPrimary();
        Files.createDirectories(directory.resolve("agent-record.json.new/in-the-way"));

        assertThatThrownBy(() -> executor.submit(CommandDeciderTest.command(1, 3, new CommandAction.Release())))
                .isInstanceOf(ProblemException.class);
        executor.releaseUnneededLease();

        assertThat(leaseHeld).isTrue();
    }

    @Test
    void doesNotResumeCommandThatCouldCreatePrimary() throws Exception {
        CommandExecutor killed = executor(Duration.ofMillis(1));
        killed.submit(CommandDeciderTest.command(1, 1, new CommandAction.Resume()));
        blocked.await();
        executed.clear();

        CommandExecutor restarted = executor(Duration.ofSeconds(10));
        restarted.resumeAfterRestart();

        assertThat(executed).isEmpty();
        assertThat(restarted.record().last().orElseThrow().response().outcome()).isEqualTo(CommandOutcome.FAILED);
    }

    @Test
    void rejectsRecordOfAnotherNode() throws Exception {
        executor(Duration.ofSeconds(10)).submit(CommandDeciderTest.command(1, 1, FENCE));

        assertThatThrownBy(() -> new AgentRecordFile(directory, new ClusterId("orders"), new NodeId("db-2")).load())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("db-1");
    }

    private CommandExecutor leasedPrimary() throws Exception {
        CommandExecutor executor = executor(Duration.ofSeconds(10));
        executor.submit(CommandDeciderTest.command(1, 1, new CommandAction.Create()));
        executor.submit(CommandDeciderTest.command(1, 2, new CommandAction.Lease("agent", Duration.ofMinutes(1))));
        assertThat(leaseHeld).isTrue();
        return executor;
    }

    private CommandExecutor executor(Duration responseWait) throws IOException {
        return new CommandExecutor(
                new AgentRecordFile(directory, new ClusterId("orders"), new NodeId("db-1")),
                handler,
                responseWait,
                Thread.ofVirtual().factory(),
                () -> {},
                new ProblemRegistry(() -> 0));
    }
}
