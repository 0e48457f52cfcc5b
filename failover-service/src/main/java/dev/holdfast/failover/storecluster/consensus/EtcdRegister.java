package dev.holdfast.failover.storecluster.consensus;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * A register in one etcd key, whose modification revision is the version.
 *
 * <p>It uses one member at a time, and connects to the next after any failure. The client's own load balancer would keep
 * using a member that is connected but has lost its quorum.
 */
public final class EtcdRegister implements ConsensusRegister {

    /** In a comparison, etcd gives a missing key this revision. */
    private static final String ABSENT = "0";

    /** The first request also loads the client, negotiates TLS and authenticates. */
    private static final int FIRST_REQUEST_TIMEOUT_FACTOR = 2;

    private final List<URI> endpoints;
    private final ByteSequence key;
    private final Duration timeout;
    private final Supplier<ClientBuilder> builders;

    private int endpoint;
    private @Nullable Client client;

    /**
     * Creates a register, which connects when it is first used.
     *
     * @param timeout applies to each request
     * @param builders returns a new builder with the current credentials
     */
    public EtcdRegister(List<URI> endpoints, String key, Duration timeout, Supplier<ClientBuilder> builders) {
        this.endpoints = List.copyOf(endpoints);
        this.key = ByteSequence.from(key, StandardCharsets.UTF_8);
        this.timeout = timeout;
        this.builders = builders;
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
        TxnResponse response = call(store -> store.txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(Long.parseLong(expectedVersion))))
                .Then(Op.put(key, ByteSequence.from(value, StandardCharsets.UTF_8), PutOption.DEFAULT))
                .commit());
        return response.isSucceeded()
                ? Optional.of(Long.toString(response.getHeader().getRevision()))
                : Optional.empty();
    }

    @Override
    public String location() {
        return "etcd key " + key.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    private <T> T call(Function<KV, CompletableFuture<T>> request) {
        URI member = endpoints.get(endpoint);
        long millis = timeout.toMillis();
        if (client == null) {
            client = builders.get()
                    .endpoints(member)
                    .waitForReady(false)
                    .retryMaxAttempts(0)
                    .build();
            millis *= FIRST_REQUEST_TIMEOUT_FACTOR;
        }
        try {
            return request.apply(client.getKVClient()).get(millis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            close();
            endpoint = (endpoint + 1) % endpoints.size();
            String cause = e instanceof TimeoutException
                    ? "no response within " + millis + " ms"
                    : NestedExceptionUtils.getMostSpecificCause(e).getMessage();
            throw new ConsensusException("cannot access the " + location() + " at " + member + ": " + cause, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException("interrupted while waiting for etcd at " + member, e);
        }
    }
}
