package dev.holdfast.platform.client;

import dev.holdfast.api.gateway.GatewayApi;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Asks all gateways, in parallel, what they see of the traffic. Gateways are identified by base URL. Thread-safe. */
public final class TrafficClient {

    private static final Logger log = LoggerFactory.getLogger(TrafficClient.class);

    private final Supplier<Map<String, GatewayApi>> gateways;
    private final boolean expected;
    private final Executor executor;
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    /**
     * The result of asking all gateways.
     *
     * @param failures why each of the other gateways gave no response
     */
    public record Responses<T>(Map<String, T> received, Map<String, String> failures) {}

    /**
     * Creates the client.
     *
     * @param gateways supplies the current gateways
     * @param expected whether an empty map means that the gateways are unknown; false for an installation without any
     * @param executor runs the calls, which block
     */
    public TrafficClient(Supplier<Map<String, GatewayApi>> gateways, boolean expected, Executor executor) {
        this.gateways = gateways;
        this.expected = expected;
        this.executor = executor;
    }

    /** Returns the current gateways. */
    public Set<String> gateways() {
        return gateways.get().keySet();
    }

    /** Returns whether there should be gateways, but none is known. */
    public boolean areGatewaysUnknown() {
        return expected && gateways.get().isEmpty();
    }

    /** Makes the call on every gateway, and waits until each has responded or failed. */
    public <T> Responses<T> query(Function<GatewayApi, T> call) {
        Map<String, T> received = new ConcurrentHashMap<>();
        Map<String, String> failures = new ConcurrentHashMap<>();
        CompletableFuture.allOf(gateways.get().entrySet().stream()
                        .map(gateway -> CompletableFuture.runAsync(
                                () -> call(gateway.getKey(), () -> call.apply(gateway.getValue()), failures::put)
                                        .ifPresent(response -> received.put(gateway.getKey(), response)),
                                executor))
                        .toArray(CompletableFuture[]::new))
                .join();
        return new Responses<>(new TreeMap<>(received), new TreeMap<>(failures));
    }

    /**
     * Returns a poll that the caller repeats.
     *
     * @param listener receives each gateway's response, or empty if the call has failed; called on any thread
     */
    public <T> Poll newPoll(Function<GatewayApi, T> call, BiConsumer<String, Optional<T>> listener) {
        Set<String> inFlight = ConcurrentHashMap.newKeySet();
        return () -> gateways.get().forEach((address, gateway) -> {
            if (inFlight.add(address)) {
                executor.execute(() -> {
                    try {
                        listener.accept(address, call(address, () -> call.apply(gateway), (_, _) -> {}));
                    } finally {
                        inFlight.remove(address);
                    }
                });
            }
        });
    }

    /** A call that is repeated on all gateways. */
    public interface Poll {

        /** Starts the call on each gateway on which the previous one has ended. Does not block. */
        void start();
    }

    private <T> Optional<T> call(String address, Supplier<T> call, BiConsumer<String, String> onFailure) {
        try {
            T response = call.get();
            if (silent.remove(address)) {
                log.info("Gateway {} reports its traffic again", address);
            }
            return Optional.of(response);
        } catch (RestClientException e) {
            String failure = CallFailures.describe(e);
            onFailure.accept(address, failure);
            silent.retainAll(gateways());
            if (silent.add(address)) {
                log.warn("Gateway {} does not report its traffic: {}", address, failure);
            }
            return Optional.empty();
        }
    }
}
