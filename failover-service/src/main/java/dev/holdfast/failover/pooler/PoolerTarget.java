package dev.holdfast.failover.pooler;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Pooler;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One database of one PgBouncer process.
 *
 * @param instance one of the IP addresses of {@code pooler}, with its port
 */
public record PoolerTarget(Pooler pooler, Endpoint instance, String database) {

    /** Returns each database of the pooler at each of its current addresses. */
    static List<PoolerTarget> resolve(Pooler pooler) throws UnknownHostException {
        return Stream.of(InetAddress.getAllByName(pooler.address().host()))
                .map(address ->
                        new Endpoint(address.getHostAddress(), pooler.address().port()))
                .flatMap(instance -> pooler.databases().stream().map(name -> new PoolerTarget(pooler, instance, name)))
                .distinct()
                .toList();
    }

    static String describe(Collection<PoolerTarget> targets) {
        return targets.stream().map(PoolerTarget::toString).collect(Collectors.joining(", "));
    }

    boolean isSameDatabase(PoolerTarget other) {
        return instance.equals(other.instance) && database.equals(other.database);
    }

    @Override
    public String toString() {
        return instance + "/" + database;
    }
}
