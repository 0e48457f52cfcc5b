package dev.holdfast.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.agent.artifact.ArtifactStore;
import dev.holdfast.agent.artifact.Download;
import dev.holdfast.agent.artifact.FileServer;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.instance.InstanceFolder.Start;
import dev.holdfast.agent.lease.BootClock;
import dev.holdfast.agent.process.OrdinaryUser;
import dev.holdfast.agent.process.ProcessGroup;
import dev.holdfast.agent.process.ProcessStat;
import dev.holdfast.api.host.InstanceOrder;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.api.host.InstanceReport.State;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.deployment.Artifact;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes: shell scripts, under an agent whose clock the tests move. */
class InstancesIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private static final NodeId ID = new NodeId("shop-1");

    /** Tells its process id, and runs until it is ended. */
    private static final String SERVER = "echo $$\nexec sleep 1000\n";

    @TempDir
    private Path folder;

    private final int port = FreePort.find();

    private Optional<String> runAs = Optional.empty();

    private boolean stopWithAgent;

    private volatile Duration passed = Duration.ZERO;

    private FileServer files;

    private Instances agent;

    @BeforeEach
    void start() throws IOException {
        files = new FileServer();
        agent = startAgent();
    }

    /** The one before it is gone as after {@code kill -9}: nobody has told it anything. */
    private Instances startAgent() throws IOException {
        return new Instances(
                folder.resolve("instances"),
                new Means(
                        new ArtifactStore(folder.resolve("artifacts"), new Download(1 << 20, PATIENCE)),
                        new Launcher(runAs),
                        () -> Instant.now().plus(passed),
                        () -> passed.toNanos(),
                        new BootClock().boot(),
                        new LongAdder()),
                stopWithAgent);
    }

    @AfterEach
    void stop() {
        agent.reports().forEach(report -> agent.end(report.id()));
        pass(STOP_TIMEOUT);
        await("everything has ended", () -> agent.reports().stream().allMatch(report -> report.state() == State.ENDED));
        files.close();
    }

    private void pass(Duration time) {
        passed = passed.plus(time);
    }

    private void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(PATIENCE).until(() -> {
            agent.look();
            return condition.call();
        });
    }

    private InstanceReport await(Predicate<InstanceReport> condition) {
        await("the instance is as expected", () -> condition.test(report()));
        return report();
    }

    private InstanceReport await(State state) {
        return await(report -> report.state() == state);
    }

    private InstanceReport report() {
        return agent.reports().getFirst();
    }

    private InstanceOrder order(String script) {
        return order(files.serve("/" + Integer.toHexString(script.hashCode()), script), List.of("sh", "{artifact}"));
    }

    private InstanceOrder order(Artifact artifact, List<String> command) {
        return new InstanceOrder(
                artifact,
                command,
                Map.of("GREETING", "hello"),
                port,
                new RegionId("eu"),
                Optional.empty(),
                Optional.empty(),
                STOP_TIMEOUT);
    }

    /** What the instance has written, once it has so many lines. */
    private List<String> output(int lines) {
        await(lines + " lines", () -> agent.output(ID, 100).size() >= lines);
        return agent.output(ID, 100);
    }

    /** The process whose id the instance has written in that line, from 0. */
    private ProcessHandle process(int line) {
        return ProcessHandle.of(Long.parseLong(output(line + 1).get(line))).orElseThrow();
    }

    /** Whoever has become its parent may not have noticed yet. */
    private static void awaitEnd(ProcessHandle process) {
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() ->
                        ProcessStat.of(process.pid()).filter(ProcessStat::lives).isEmpty());
    }

    private void refuses(ProblemCode code, Callable<?> request) {
        assertThatThrownBy(request::call)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.code()).isEqualTo(code));
    }

    @Test
    void runsWhatWasOrderedInAFolderOfItsOwnUntilItIsEnded() {
        InstanceOrder order = order(
                files.serve(
                        "/shop.sh",
                        "echo $* $PORT $GREETING; [ $HOME = $(pwd) ] && touch mine && echo $$; exec sleep 1000"),
                List.of("sh", "{artifact}", "{node}", "{region}:{port}", "{else}"));

        assertThat(agent.run(ID, order).state()).isEqualTo(State.FETCHING);

        ProcessHandle process = process(1);
        assertThat(output(2).getFirst()).isEqualTo("shop-1 eu:" + port + " {else} " + port + " hello");
        assertThat(report().cpu()).isPresent();
        assertThat(report().withCpu(Optional.empty()))
                .isEqualTo(new InstanceReport(ID, State.RUNNING, report().since(), 0, Optional.empty()));
        assertThat(agent.output(ID, 1)).containsExactly(Long.toString(process.pid()));

        assertThat(agent.end(ID).state()).isEqualTo(State.ENDING);
        await(State.ENDED);
        assertThat(process.isAlive()).isFalse();
    }

    @Test
    void whatEndsByItselfIsStartedAgainAfterPausesThatGrow() {
        agent.run(ID, order("echo trouble\nexit 3\n"));

        InstanceReport first = await(State.RESTARTING);
        assertThat(first.detail()).contains("its process ended with status 3; the last that it wrote: trouble");
        agent.look();
        assertThat(report()).isEqualTo(first);

        pass(Duration.ofSeconds(1));
        assertThat(await(report -> report.state() == State.RESTARTING && report.restarts() == 1)
                        .detail())
                .isEqualTo(first.detail());

        pass(Duration.ofSeconds(1));
        agent.look();
        assertThat(report().restarts()).isEqualTo(1);
        pass(Duration.ofSeconds(1));
        await(report -> report.restarts() == 2);
    }

    @Test
    void whatHasRunForAWhileIsStartedAgainSoon() {
        agent.run(ID, order("echo $$\n[ -e twice ] && exec sleep 1000\n[ -e once ] && touch twice\ntouch once\n"));
        await(State.RESTARTING);
        pass(Duration.ofSeconds(1));
        await(report -> report.state() == State.RESTARTING && report.restarts() == 1);
        pass(Duration.ofSeconds(2));
        ProcessHandle steady = process(2);

        pass(Duration.ofMinutes(1));
        steady.destroyForcibly();

        await(State.RESTARTING);
        pass(Duration.ofSeconds(1));
        assertThat(await(State.RUNNING).restarts()).isEqualTo(3);
    }

    @Test
    void whatIsLeftOfAKilledProcessEndsBeforeAnotherIsStarted() {
        agent.run(ID, order("sleep 1000 &\necho $!\necho $$\nwait\n"));
        ProcessHandle child = process(0);

        process(1).destroyForcibly();

        assertThat(await(State.RESTARTING).detail())
                .hasValueSatisfying(how -> assertThat(how).contains("status 137"));
        awaitEnd(child);
        pass(Duration.ofSeconds(1));
        assertThat(process(3).isAlive()).isTrue();
    }

    @Test
    void whatDoesntEndInTimeIsKilledWithAllThatCameFromIt() {
        agent.run(ID, order("trap '' TERM\nsleep 1000 &\necho $!\necho $$\nwhile :; do wait; done\n"));
        List<ProcessHandle> processes = List.of(process(0), process(1));

        agent.end(ID);
        pass(STOP_TIMEOUT.minusMillis(1));
        agent.look();
        assertThat(report().state()).isEqualTo(State.ENDING);
        assertThat(processes).allMatch(ProcessHandle::isAlive);

        pass(Duration.ofMillis(1));
        await(State.ENDED);
        processes.forEach(InstancesIT::awaitEnd);
    }

    @Test
    void theNextAgentFindsWhatRunsAndStartsWhatIsMissing() throws Exception {
        agent.run(ID, order(SERVER));
        ProcessHandle process = process(0);

        agent = startAgent();

        assertThat(report().state()).isEqualTo(State.RUNNING);
        agent.look();
        assertThat(process.isAlive()).isTrue();
        assertThat(agent.output(ID, 100)).hasSize(1);

        process.destroyForcibly();
        await(State.RESTARTING);
        pass(Duration.ofSeconds(1));
        ProcessHandle second = process(1);
        second.destroyForcibly();
        awaitEnd(second);

        agent = startAgent();

        assertThat(process(2).isAlive()).isTrue();
        assertThat(report().restarts()).isEqualTo(2);
    }

    @Test
    void whatEndsWithItsAgentIsStartedAgainByTheNext() throws Exception {
        stopWithAgent = true;
        agent = startAgent();
        agent.run(ID, order(SERVER));
        ProcessHandle process = process(0);

        agent.close();
        awaitEnd(process);
        agent = startAgent();

        assertThat(process(1).isAlive()).isTrue();
    }

    @Test
    void theNextAgentGoesOnWithAnEnd() throws Exception {
        agent.run(ID, order("trap '' TERM\necho $$\nwhile :; do sleep 1; done\n"));
        ProcessHandle process = process(0);
        agent.end(ID);

        agent = startAgent();

        assertThat(report().state()).isEqualTo(State.ENDING);
        agent.look();
        pass(STOP_TIMEOUT);
        await(State.ENDED);
        awaitEnd(process);
    }

    @Test
    void whatIsLeftOfAProcessThatEndedWithoutAnAgentIsEndedByTheNext() throws Exception {
        agent.run(ID, order("sleep 1000 &\necho $!\necho $$\nwait\n"));
        ProcessHandle child = process(0);
        ProcessHandle first = process(1);
        first.destroyForcibly();
        awaitEnd(first);

        agent = startAgent();

        await(State.RESTARTING);
        awaitEnd(child);
    }

    @Test
    void aProcessThatGotTheNumberOfAnInstanceIsNeitherTakenNorEnded() throws Exception {
        Process other = new ProcessBuilder("setsid", "sleep", "1000").start();
        try {
            InstanceFolder kept = new InstanceFolder(folder.resolve("instances/shop-1"));
            String boot = new BootClock().boot();
            ProcessGroup group = ProcessGroup.ledBy(other, boot);
            kept.keep(order(SERVER));
            kept.keep(new Start(1, Instant.now(), new ProcessGroup(boot, group.leader(), group.started() - 1)));

            agent = startAgent();

            assertThat(report().state()).isEqualTo(State.FETCHING);
            assertThat(process(0).pid()).isNotEqualTo(other.pid());
            agent.end(ID);
            await(State.ENDED);
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void nothingRunsThatCantBeWrittenDown() throws Exception {
        agent.run(ID, order(SERVER));
        Path obstacle = folder.resolve("instances/shop-1/start.json");
        Files.createDirectories(obstacle.resolve("not empty"));

        assertThat(await(State.RESTARTING).detail())
                .hasValueSatisfying(why -> assertThat(why).startsWith("it can't be started: "));
        assertThat(agent.output(ID, 100)).isEmpty();

        FileTree.delete(obstacle);
        pass(Duration.ofSeconds(1));
        assertThat(process(0).isAlive()).isTrue();
    }

    @Test
    void anInstanceWaitsForAPortThatAnotherHas() throws Exception {
        try (ServerSocket _ = new ServerSocket(port)) {
            agent.run(ID, order(SERVER));
            assertThat(await(State.RESTARTING).detail())
                    .hasValueSatisfying(why -> assertThat(why).contains("port " + port + " can't be listened on"));
        }

        pass(Duration.ofSeconds(1));
        await(State.RUNNING);
    }

    @Test
    void tellsOfACommandThatDoesntExist() {
        agent.run(ID, order(files.serve("/shop.sh", ""), List.of("no-such-program", "{artifact}")));

        assertThat(await(State.RESTARTING).detail())
                .hasValueSatisfying(why -> assertThat(why).contains("status 127", "no-such-program"));
    }

    @Test
    void tellsOfAnArtifactThatCantBeHadAndTriesAgain() {
        Artifact served = files.serve("/shop.sh", SERVER);
        agent.run(ID, order(new Artifact(served.url(), "0".repeat(64)), List.of("sh", "{artifact}")));

        assertThat(await(report -> report.detail().isPresent()))
                .satisfies(report -> assertThat(report.state()).isEqualTo(State.FETCHING))
                .satisfies(report -> assertThat(report.detail().orElseThrow()).contains("SHA-256"));
        pass(Duration.ofSeconds(1));
        await("another attempt", () -> files.requests() == 2);
    }

    @Test
    void anEndDuringTheDownloadLeavesNothing() {
        agent.run(ID, order(files.silence("/silent"), List.of("sh", "{artifact}")));
        await("a download", () -> files.requests() == 1);

        assertThat(agent.end(ID).state()).isEqualTo(State.ENDED);

        await("no draft", () -> FileTree.isAbsentOrEmpty(folder.resolve("artifacts")));
    }

    @Test
    void anEndDuringThePauseBeforeARestartLeavesNothing() {
        agent.run(ID, order("echo once\n"));
        await(State.RESTARTING);

        assertThat(agent.end(ID).state()).isEqualTo(State.ENDED);

        pass(Duration.ofMinutes(1));
        agent.look();
        assertThat(agent.output(ID, 100)).containsExactly("once");
    }

    @Test
    void ordersThatComeAtOnceStartOneProcess() throws Exception {
        InstanceOrder order = order(SERVER);
        Callable<InstanceReport> run = () -> agent.run(ID, order);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<InstanceReport> answer : threads.invokeAll(Collections.nCopies(20, run))) {
                assertThat(answer.get().state()).isIn(State.FETCHING, State.RUNNING);
            }
            await(State.RUNNING);
            threads.invokeAll(Collections.nCopies(20, run));
        }

        assertThat(process(0).isAlive()).isTrue();
        assertThat(agent.output(ID, 100)).hasSize(1);
        refuses(ProblemCode.ORDERED_OTHERWISE, () -> agent.run(ID, order("echo other")));
    }

    @Test
    void lateOrdersStartNothingForADay() throws Exception {
        InstanceOrder order = order(SERVER);
        NodeId unknown = new NodeId("shop-2");
        agent.run(ID, order);
        await(State.RUNNING);
        agent.end(ID);
        await(State.ENDED);
        assertThat(agent.end(unknown).state()).isEqualTo(State.ENDED);

        agent = startAgent();
        agent.forget();
        refuses(ProblemCode.STALE_ORDER, () -> agent.run(ID, order));
        refuses(ProblemCode.STALE_ORDER, () -> agent.run(unknown, order));
        assertThat(folder.resolve("artifacts")).isNotEmptyDirectory();
        agent.look();

        pass(Duration.ofDays(1).plusMinutes(1));
        agent.forget();

        assertThat(agent.reports()).isEmpty();
        assertThat(folder.resolve("artifacts")).isEmptyDirectory();
        assertThat(folder.resolve("instances")).isEmptyDirectory();
        refuses(ProblemCode.NODE_NOT_FOUND, () -> agent.output(ID, 1));
    }

    @Test
    void anAgentThatIsRootRunsInstancesAsTheUserThatIsSet() throws Exception {
        assumeTrue(OrdinaryUser.isNeeded(), "only root can run processes as others");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        runAs = Optional.of("daemon");
        agent = startAgent();

        agent.run(ID, order("id -un\ntouch mine && echo it may write\nexec sleep 1000\n"));

        assertThat(output(2)).containsExactly("daemon", "it may write");
        runAs = Optional.of("nobody-of-that-name");
        assertThatThrownBy(this::startAgent).hasMessageContaining("there is no user nobody-of-that-name");
    }
}
