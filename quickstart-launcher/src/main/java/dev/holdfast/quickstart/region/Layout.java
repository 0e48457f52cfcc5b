package dev.holdfast.quickstart.region;

import dev.holdfast.quickstart.port.Ports;
import java.util.ArrayList;
import java.util.List;

/**
 * The topology of a quickstart.
 *
 * @param regions 1 or 2; with 2, each region has its own gateway and host, behind a global gateway
 * @param database whether the PostgreSQL cluster is included
 * @param compact whether this is the default topology: all services in one JVM, one observer and a sample node in each zone
 * @param haStore whether the store is a cluster of three nodes, which are located like the observers
 */
public record Layout(int regions, boolean database, boolean compact, boolean haStore) {

    public static final int MAX_REGIONS = 2;

    /** The name of the default topology's data directory. */
    public static final String DEFAULT_DIRECTORY = ".holdfast";

    public Layout {
        if (regions < 1 || regions > MAX_REGIONS) {
            throw new IllegalArgumentException("--regions must be 1 or 2 (got " + regions + ")");
        }
    }

    public int observerCount() {
        return compact ? 1 : Ports.OBSERVERS;
    }

    /** The number of sample nodes, if there is one region. */
    public int sampleNodeCount() {
        return compact ? 3 : Ports.SAMPLE_NODES;
    }

    /** The command that starts this topology. */
    public String launchCommand() {
        return "./quickstart" + (compact ? "" : " --regions " + regions) + (haStore ? " --ha-store" : "");
    }

    /** The name of the data directory in the repository, unless the user chooses another. */
    public String defaultDirectory() {
        return DEFAULT_DIRECTORY + (compact ? "" : "-regions-" + regions) + (haStore ? "-ha-store" : "");
    }

    public boolean isMultiRegion() {
        return regions > 1;
    }

    public List<String> regionNames() {
        return isMultiRegion() ? List.of("east", "west") : List.of("local");
    }

    /**
     * Returns the region of a database node. Numbers start at 1. The first primary is alone in its region: with a
     * standby there, the other region could not prove that it has every acknowledged write.
     */
    public String regionOfDatabase(int number) {
        return number == 1 ? regionNames().getFirst() : regionNames().getLast();
    }

    /** Returns the location of an observer: one is in each region, and one in a third location. Numbers start at 1. */
    public String locationOfObserver(int number) {
        return isMultiRegion() && number > regions ? "elsewhere" : regionNames().get(Math.min(number, regions) - 1);
    }

    public static String gatewayName(String region) {
        return "gateway-" + region;
    }

    /** Returns the name of a region's host and of its process. */
    public static String hostName(String region) {
        return "host-" + region;
    }

    /** Returns the name of a database node and of its agent's process. */
    public static String databaseNode(int number) {
        return "db-" + number;
    }

    /** Returns the name of a store node and of its agent's process. */
    public static String storeNode(int number) {
        return "store-" + number;
    }

    /** Returns the process name of an observer. */
    public static String healthProcess(int observer) {
        return "health-service-" + observer;
    }

    /** Returns the processes that fail when the region fails. */
    public List<String> processesIn(String region) {
        List<String> processes = new ArrayList<>(List.of(gatewayName(region), hostName(region)));
        for (int number = 1; database && number <= Ports.DATABASE_NODES; number++) {
            if (regionOfDatabase(number).equals(region)) {
                processes.add(databaseNode(number));
            }
        }
        for (int number = 1; number <= observerCount(); number++) {
            if (locationOfObserver(number).equals(region)) {
                processes.add(healthProcess(number));
                if (haStore) {
                    processes.add(storeNode(number));
                }
            }
        }
        return List.copyOf(processes);
    }
}
