package dev.holdfast.failover.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.hook.FailoverHook.OnFailure;
import dev.holdfast.model.hook.FailoverHook.When;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.secret.SecretFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;

/** Tests dispatching pending hooks against a real server. */
class HookDispatcherTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final HookServer server = new HookServer();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore finished = new Semaphore(0);
    private final HookDispatcher dispatcher = newDispatcher();

    private HookDispatcher newDispatcher() {
        return new HookDispatcher(
                new ClusterId("db"),
                new HookClientFactory(
                        new HttpClients(RestClient.builder(), Duration.ofSeconds(1), Credentials.NONE)
                                ::unauthenticatedClient,
                        SecretFiles.NONE),
                executor,
                System::nanoTime,
                finished::release);
    }

    @AfterEach
    void stop() {
        dispatcher.close();
        server.close();
        executor.close();
    }

    private static HookRun run(String hook) {
        return new HookRun(
                "db-7",
                hook,
                When.AFTER,
                HookRun.Outcome.COMPLETED,
                ActiveFailover.Kind.SWITCHOVER,
                7,
                FailoverPhase.RECOVERING,
                Optional.of(new NodeId("db-a")),
                Optional.of(new NodeId("db-b")),
                "requested by alice",
                Optional.empty());
    }

    private FailoverPolicy policy(String name, Duration timeout) {
        return FailoverPolicy.DEFAULT.withHooks(List.of(new FailoverHook(
                name,
                server.url("/notify"),
                When.AFTER,
                timeout,
                OnFailure.CONTINUE,
                Optional.of(Secret.of("Bearer secret")))));
    }

    private HookResult awaitResult(HookRun run, FailoverPolicy policy) throws InterruptedException {
        assertThat(dispatcher.dispatch(List.of(run), policy)).isEmpty();
        assertThat(finished.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return dispatcher.dispatch(List.of(run), policy).getFirst();
    }

    @Test
    void callsHookOnceAcrossRepeatedDispatches() throws InterruptedException {
        HookRun run = run("notify");
        FailoverPolicy policy = policy("notify", Duration.ofSeconds(5));

        HookResult result = awaitResult(run, policy);
        assertThat(dispatcher.dispatch(List.of(run), policy)).containsExactly(result);

        assertThat(result.succeeded()).isTrue();
        assertThat(server.calls()).singleElement().satisfies(call -> {
            assertThat(call.key()).isEqualTo("db-7-notify");
            assertThat(call.authorization()).contains("Bearer secret");
            assertThat(call.document())
                    .containsEntry("id", "db-7")
                    .containsEntry("cluster", "db")
                    .containsEntry("kind", "SWITCHOVER")
                    .containsEntry("epoch", 7)
                    .containsEntry("from", "db-a")
                    .containsEntry("to", "db-b")
                    .containsEntry("phase", "RECOVERING")
                    .containsEntry("when", "AFTER")
                    .containsEntry("outcome", "COMPLETED")
                    .containsEntry("reason", "requested by alice");
        });
    }

    @Test
    void acceptsJsonNullAsResponseBody() throws InterruptedException {
        server.setResponseBody("null");

        HookResult result = awaitResult(run("notify"), policy("notify", Duration.ofSeconds(5)));

        assertThat(result.succeeded()).isTrue();
        assertThat(result.detail()).isEqualTo("200 null");
    }

    @Test
    void retriesTransientFailureWithSameKey() throws InterruptedException {
        server.respondWith(call -> server.calls().size() < 3 ? 503 : 204);

        HookResult result = awaitResult(run("notify"), policy("notify", Duration.ofSeconds(10)));

        assertThat(result.succeeded()).isTrue();
        assertThat(result.attempts()).isEqualTo(3);
        assertThat(server.calls()).extracting(HookServer.Call::key).containsOnly("db-7-notify");
    }

    @Test
    void doesNotRetryPermanentFailure() throws InterruptedException {
        server.respondWith(call -> 404);

        HookResult result = awaitResult(run("notify"), policy("notify", Duration.ofSeconds(10)));

        assertThat(result.succeeded()).isFalse();
        assertThat(result.attempts()).isOne();
        assertThat(result.detail()).startsWith("404");
    }

    @Test
    void failsWhenHookTimesOut() throws InterruptedException {
        server.respondWith(call -> HookServer.delayedStatus(Duration.ofSeconds(30), 200));

        HookResult result = awaitResult(run("notify"), policy("notify", Duration.ofMillis(500)));

        assertThat(result.succeeded()).isFalse();
        assertThat(result.duration()).isBetween(Duration.ofMillis(200), Duration.ofSeconds(10));
    }

    @Test
    void undeclaredHookFailsWithoutCall() throws InterruptedException {
        HookResult result = awaitResult(run("gone"), policy("notify", Duration.ofSeconds(5)));

        assertThat(result.succeeded()).isFalse();
        assertThat(result.detail()).contains("not declared");
        assertThat(server.calls()).isEmpty();
    }

    @Test
    void newDispatcherRepeatsPendingHookWithSameKey() throws InterruptedException {
        HookRun run = run("notify");
        FailoverPolicy policy = policy("notify", Duration.ofSeconds(5));
        awaitResult(run, policy);

        HookDispatcher next = newDispatcher();
        next.dispatch(List.of(run), policy);
        assertThat(finished.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        assertThat(server.calls()).hasSize(2).extracting(HookServer.Call::key).containsOnly("db-7-notify");
    }
}
