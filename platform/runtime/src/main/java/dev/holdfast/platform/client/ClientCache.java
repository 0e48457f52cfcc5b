package dev.holdfast.platform.client;

import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Holds one client per current address, in address order, and drops the clients of removed addresses. Thread-safe. */
final class ClientCache<T> implements Supplier<Map<String, T>> {

    private final Supplier<List<URI>> addresses;
    private final Function<URI, T> factory;
    private Map<String, T> clients = Map.of();

    ClientCache(Supplier<List<URI>> addresses, Function<URI, T> factory) {
        this.addresses = addresses;
        this.factory = factory;
    }

    @Override
    public synchronized Map<String, T> get() {
        Map<String, T> current = new LinkedHashMap<>();
        for (URI address : addresses.get()) {
            T existing = clients.get(address.toString());
            current.put(address.toString(), existing == null ? factory.apply(address) : existing);
        }
        clients = Collections.unmodifiableMap(current);
        return clients;
    }
}
