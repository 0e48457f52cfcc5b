package dev.holdfast.cli.status;

import static dev.holdfast.cli.output.Json.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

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

    /** Returns the findings in a status with the details {@code processes} and {@code store}, which may be missing. */
    static List<Finding> allOf(JsonNode status) {
        List<Finding> findings = new ArrayList<>();
        for (Service service : SERVICES) {
            long machines = status.at("/processes/processes")
                    .valueStream()
                    .filter(process -> text(process, "component").equals(service.component())
                            && text(process, "state").equals("RUNNING"))
                    .map(process -> UUID_SUFFIX.matcher(text(process, "id")).replaceFirst(""))
                    .distinct()
                    .count();
            // A service without any replica has a risk of its own.
            if (machines > 0 && machines < service.machines()) {
                findings.add(new Finding(
                        Finding.Severity.WARNING,
                        service.component(),
                        "Single point of failure: it runs on %s, and losing %s stops %s."
                                .formatted(
                                        machines == 1 ? "one machine" : "two machines",
                                        machines == 1 ? "that" : "either",
                                        service.effect()),
                        "Run it on at least " + service.machines() + " machines."));
            }
        }
        if (!status.at("/store/managed").asBoolean(true)) {
            findings.add(new Finding(
                    Finding.Severity.NOTE,
                    "store",
                    "Single point of failure, unless its provider fails it over: nothing fails over while it is down.",
                    "Use a highly available store, or a managed PostgreSQL with a synchronous standby."));
        }
        return findings;
    }
}
