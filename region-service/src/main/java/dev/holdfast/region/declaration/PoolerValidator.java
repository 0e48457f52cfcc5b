package dev.holdfast.region.declaration;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.traffic.NodeTls;
import java.util.HashSet;
import java.util.Set;

/** Validates the poolers of a PostgreSQL cluster. */
public final class PoolerValidator {

    private static final String FIELD = "poolers";

    private PoolerValidator() {}

    static void check(PostgresClusterSpec settings, Violations violations) {
        violations.addIf(
                !settings.poolers().isEmpty()
                        && settings.listeners().readWrite().isEmpty(),
                FIELD,
                "requires listeners.readWrite; declare that port and point PgBouncer at it");
        Set<Endpoint> addresses = new HashSet<>();
        for (int i = 0; i < settings.poolers().size(); i++) {
            Pooler pooler = settings.poolers().get(i);
            if (pooler == null) {
                continue;
            }
            String prefix = FIELD + "[" + i + "].";
            violations.addIf(
                    pooler.address() != null && !addresses.add(NodeValidator.normalize(pooler.address())),
                    prefix + "address",
                    "is declared twice; list all of its databases in one entry");
            violations.addIf(
                    pooler.databases() != null && pooler.databases().contains("pgbouncer"),
                    prefix + "databases",
                    "must not contain pgbouncer, which is the admin console; list the databases that clients use");
            violations.addIf(
                    pooler.tls()
                            .flatMap(NodeTls::ca)
                            .filter(ca -> !TrafficValidator.isPemCertificateList(ca))
                            .isPresent(),
                    prefix + "tls.ca",
                    "must contain one or more PEM-encoded certificates");
            violations.addIf(
                    pooler.tls().flatMap(NodeTls::clientBundle).isPresent(),
                    prefix + "tls.clientBundle",
                    "applies only to the nodes of HTTP clusters; remove it");
        }
    }
}
