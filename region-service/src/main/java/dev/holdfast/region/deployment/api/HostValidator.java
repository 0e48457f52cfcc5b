package dev.holdfast.region.deployment.api;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Region;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.model.deployment.Host;
import dev.holdfast.region.model.deployment.Instance;
import java.util.List;
import java.util.Optional;

/** Validates a host declaration beyond its field-level constraints. */
public final class HostValidator {

    private static final int MAX_PORT = 65_535;

    private HostValidator() {}

    /** Validates a declaration against its region, the stored host and the instances on that host. */
    public static void check(
            HostId id,
            HostSpec declared,
            Optional<Region> region,
            Optional<Host> existing,
            List<Instance> instances,
            Violations violations) {
        declared.address().ifPresent(address -> checkAddress(address, violations));
        violations.checkId(declared.id(), id);
        if (region.isEmpty()) {
            violations.add("region", "region " + declared.region() + " is not declared");
        } else if (!region.get().zones().contains(declared.zone())) {
            violations.add("zone", "region " + declared.region() + " has no zone " + declared.zone());
        }
        if (declared.firstPort() + declared.capacity() - 1 > MAX_PORT) {
            violations.add(
                    "capacity",
                    "exceeds the number of ports available from firstPort " + declared.firstPort() + " (got "
                            + declared.capacity() + ")");
        }
        existing.filter(host -> !instances.isEmpty() && hasMoved(host, declared))
                .ifPresent(host -> violations.addConflict(
                        ProblemCode.HOST_IN_USE,
                        "address",
                        "the address and region cannot change while the host runs " + instances.size()
                                + " instances; set its capacity to 0 and redeploy them first"));
    }

    private static boolean hasMoved(Host host, HostSpec declared) {
        return !host.region().equals(declared.region())
                || !host.address()
                        .equals(declared.address().orElse(declared.agent().host()));
    }

    /** The address becomes the host of each instance's endpoint, which must be readable again. */
    private static void checkAddress(String address, Violations violations) {
        try {
            Endpoint.parse(new Endpoint(address, 1).toString());
        } catch (IllegalArgumentException e) {
            violations.add("address", "must be a host name or an IP address, without a port or brackets");
        }
    }
}
