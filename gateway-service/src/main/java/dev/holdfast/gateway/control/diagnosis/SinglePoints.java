package dev.holdfast.gateway.control.diagnosis;

import static dev.holdfast.gateway.control.diagnosis.Reports.text;

import dev.holdfast.gateway.control.diagnosis.Finding.FindingSeverity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the parts of the installation that the loss of one machine would stop. */
final class SinglePoints {

    /** @param machines how many must run the service, so that it survives the loss of one */
    private record Service(String component, int machines, String effect) {}

    private static final List<Service> SERVICES = List.of(
            new Service("gateway-service", 2, "traffic"),
            new Service("failover-service", 2, "failovers and backups"),
            new Service("health-service", 3, "health verdicts"),
            new Service("region-service", 2, "changes to declarations"));

    /** The ID of a replica is its host or pod name and a UUID. */
    private static final Pattern UUID_SUFFIX = Pattern.compile("-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}$");

    private SinglePoints() {}

    /** An installation on one machine is a trial, so it gets one note instead of a warning for each service. */
    static List<Finding> allOf(Reports reports) {
        long allMachines = SERVICES.stream()
                .flatMap(service -> machinesOf(service, reports).stream())
                .distinct()
                .count();
        if (allMachines == 1) {
            return List.of(new Finding(
                    FindingSeverity.NOTE,
                    "installation",
                    "Single point of failure: all services run on one machine.",
                    "For production, install Holdfast on three machines."));
        }
        List<Finding> findings = new ArrayList<>();
        for (Service service : SERVICES) {
            int machines = machinesOf(service, reports).size();
            // A service without any replica has a risk of its own.
            if (machines > 0 && machines < service.machines()) {
                findings.add(new Finding(
                        FindingSeverity.WARNING,
                        service.component(),
                        "Single point of failure: it runs on %s, and losing %s stops %s."
                                .formatted(
                                        machines == 1 ? "one machine" : "two machines",
                                        machines == 1 ? "that" : "either",
                                        service.effect()),
                        "Run it on at least " + service.machines() + " machines."));
            }
        }
        if (!reports.get(Reports.STORE).path("managed").asBoolean(true)) {
            findings.add(new Finding(
                    FindingSeverity.NOTE,
                    "store",
                    "Single point of failure, unless its provider fails it over: nothing fails over while it is down.",
                    "Use a highly available store, or a managed PostgreSQL with a synchronous standby."));
        }
        return List.copyOf(findings);
    }

    private static Set<String> machinesOf(Service service, Reports reports) {
        return reports.get(Reports.PROCESSES)
                .path("processes")
                .valueStream()
                .filter(process -> text(process, "component").equals(service.component())
                        && text(process, "state").equals("RUNNING"))
                .map(process -> UUID_SUFFIX.matcher(text(process, "id")).replaceFirst(""))
                .collect(Collectors.toSet());
    }
}
