package dev.holdfast.failover.storecluster.consensus;

import static java.util.function.Predicate.not;

import dev.holdfast.platform.client.AdaptiveTimeout;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * A register in one etcd key, whose modification revision is the version.
 *
 * <p>A request goes to the member that responded last. Until there is a response, it is repeated at short intervals, to
 * each member in turn: a lost member closes no connection, and the others drop requests while they elect a leader. The
 * client's own load balancer would keep using a member that is connected but has lost its quorum.
 */
public final class EtcdRegister implements ConsensusRegister {

    /** In a comparison, etcd gives a missing key this revision. */
    private static final String ABSENT = "0";

    /** The first request also loads the client, negotiates TLS and authenticates. */
    private static final int FIRST_REQUEST_TIMEOUT_FACTOR = 2;

    private static final Duration MIN_REPEAT_DELAY = Duration.ofMillis(100);

    private final List<URI> endpoints;
    private final ByteSequence key;
    private final Duration timeout;
    private final Supplier<ClientBuilder> builders;
    private final LongSupplier nanoClock;

    private final AdaptiveTimeout repeatDelay;
    private final Map<URI, Client> clients = new HashMap<>();

    private int preferred;

    /** The outcome of a request to one member, which has either a value or a failure. */
    private record Outcome<T>(
            URI member,
            long sentAt,
            @Nullable T value,
            @Nullable Throwable failure) {}

    /**
     * Creates a register, which connects when it is first used.
     *
     * @param timeout applies to each request
     * @param builders returns a new builder with the current credentials
     */
    public EtcdRegister(
            List<URI> endpoints,
            String key,
            Duration timeout,
            Supplier<ClientBuilder> builders,
            LongSupplier nanoClock) {
        this.endpoints = List.copyOf(endpoints);
        this.key = ByteSequence.from(key, StandardCharsets.UTF_8);
        this.timeout = timeout;
        this.builders = builders;
        this.nanoClock = nanoClock;
        this.repeatDelay = new AdaptiveTimeout(MIN_REPEAT_DELAY, timeout.dividedBy(2));
    }

    @Override
    public Entry read() {
        return call(store -> store.get(key)).getKvs().stream()
                .map(found -> new Entry(
                        Long.toString(found.getModRevision()),
                        Optional.of(found.getValue().toString(StandardCharsets.UTF_8))))
                .findFirst()
                .orElse(new Entry(ABSENT, Optional.empty()));
    }

    @Override
    public Optional<String> compareAndSet(String expectedVersion, String value) {
        ByteSequence bytes = ByteSequence.from(value, StandardCharsets.UTF_8);
        TxnResponse response = call(store -> store.txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(Long.parseLong(expectedVersion))))
                .Then(Op.put(key, bytes, PutOption.DEFAULT))
                .Else(Op.get(key, GetOption.DEFAULT))
                .commit());
        if (response.isSucceeded()) {
            return Optional.of(Long.toString(response.getHeader().getRevision()));
        }
        // An earlier copy of this request may have succeeded.
        return response.getGetResponses().getFirst().getKvs().stream()
                .filter(found -> found.getValue().equals(bytes))
                .map(found -> Long.toString(found.getModRevision()))
                .findFirst();
    }

    @Override
    public String location() {
        return "etcd key " + key.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        List.copyOf(clients.keySet()).forEach(this::disconnect);
    }

    private void disconnect(URI member) {
        Optional.ofNullable(clients.remove(member)).ifPresent(Client::close);
    }

    private <T> T call(Function<KV, CompletableFuture<T>> request) {
        boolean isConnected = !clients.isEmpty();
        Duration limit = isConnected ? timeout : timeout.multipliedBy(FIRST_REQUEST_TIMEOUT_FACTOR);
        Duration delay = isConnected ? repeatDelay.get(nanoClock.getAsLong()) : timeout.dividedBy(2);
        Deque<URI> members = new ArrayDeque<>(endpoints.subList(preferred, endpoints.size()));
        members.addAll(endpoints.subList(0, preferred));
        BlockingQueue<Outcome<T>> outcomes = new LinkedBlockingQueue<>();
        Map<URI, String> errors = new LinkedHashMap<>();
        send(members, request, outcomes);
        long deadline = nanoClock.getAsLong() + limit.toNanos();
        while (true) {
            Outcome<T> outcome = awaitOutcome(outcomes, Math.min(delay.toNanos(), deadline - nanoClock.getAsLong()));
            if (outcome != null && outcome.value() != null) {
                repeatDelay.recordResponse(outcome.sentAt(), nanoClock.getAsLong());
                preferred = endpoints.indexOf(outcome.member());
                endpoints.stream().filter(not(outcome.member()::equals)).forEach(this::disconnect);
                return outcome.value();
            }
            if (outcome != null && outcome.failure() != null && members.remove(outcome.member())) {
                disconnect(outcome.member());
                errors.put(
                        outcome.member(),
                        String.valueOf(NestedExceptionUtils.getMostSpecificCause(outcome.failure())
                                .getMessage()));
            }
            if (members.isEmpty() || deadline - nanoClock.getAsLong() <= 0) {
                break;
            }
            send(members, request, outcomes);
        }
        close();
        throw new ConsensusException(endpoints.stream()
                .map(member ->
                        member + ": " + errors.getOrDefault(member, "no response within " + limit.toMillis() + " ms"))
                .collect(Collectors.joining("; ", "cannot access the " + location() + " at ", "")));
    }

    /** Sends the request to the first member, which becomes the last. */
    private <T> void send(
            Deque<URI> members, Function<KV, CompletableFuture<T>> request, BlockingQueue<Outcome<T>> outcomes) {
        URI member = members.removeFirst();
        members.addLast(member);
        Client client = clients.computeIfAbsent(
                member,
                _ -> builders.get()
                        .endpoints(member)
                        .waitForReady(false)
                        .retryMaxAttempts(0)
                        .build());
        long sentAt = nanoClock.getAsLong();
        var _ = request.apply(client.getKVClient())
                .whenComplete((value, failure) -> outcomes.add(new Outcome<>(member, sentAt, value, failure)));
    }

    private static <T> @Nullable Outcome<T> awaitOutcome(BlockingQueue<Outcome<T>> outcomes, long nanos) {
        try {
            return outcomes.poll(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException("interrupted while waiting for etcd", e);
        }
    }
}
