package dev.holdfast.quickstart.region;

import dev.holdfast.quickstart.database.DatabaseNodes;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.service.Services;
import java.util.ArrayList;
import java.util.List;

/**
 * What a quickstart runs, and where.
 *
 * @param regions 1, or 2: then each has a gateway and a host of its own, and a global gateway stands before both
 * @param database whether the PostgreSQL cluster is among it
 * @param compact whether this is the default topology: all services in one JVM, one observer and two sample nodes
 */
public record Layout(int regions, boolean database, boolean compact) {

    public static final int MOST_REGIONS = 2;

    public Layout {
        if (regions < 1 || regions > MOST_REGIONS) {
            throw new IllegalArgumentException("a quickstart has 1 or 2 regions, not " + regions);
        }
    }

    public int observers() {
        return compact ? 1 : Ports.OBSERVERS;
    }

    /** The number of sample nodes, if there is one region. */
    public int sampleNodes() {
        return compact ? 2 : Ports.SAMPLE_NODES;
    }

    /** The command that starts this topology. */
    public String command() {
        return compact ? "./quickstart" : "./quickstart --regions " + regions;
    }

    public boolean isSpread() {
        return regions > 1;
    }

    /** Names of the regions. */
    public List<String> names() {
        return isSpread() ? List.of("east", "west") : List.of("local");
    }

    /**
     * Where the database node with that number, from 1, stands. The first primary is alone in its region: were a standby there, the other
     * region could not prove that it has every acknowledged write.
     */
    public String regionOfDatabase(int number) {
        return number == 1 ? names().getFirst() : names().getLast();
    }

    /** Where the observer with that number, from 1, watches from: one in each region, and one in a third place. */
    public String locationOfObserver(int number) {
        return isSpread() && number > regions ? "elsewhere" : names().get(Math.min(number, regions) - 1);
    }

    /** The name of the process of a region's gateway. */
    public static String gateway(String region) {
        return "gateway-" + region;
    }

    /** The name of the process of a region's host, and of the host. */
    public static String host(String region) {
        return "host-" + region;
    }

    /** The processes that a region is lost with, if it is. */
    public List<String> processesIn(String region) {
        List<String> processes = new ArrayList<>(List.of(gateway(region), host(region)));
        for (int number = 1; database && number <= Ports.DATABASE_NODES; number++) {
            if (regionOfDatabase(number).equals(region)) {
                processes.add(DatabaseNodes.name(number));
            }
        }
        for (int number = 1; number <= observers(); number++) {
            if (locationOfObserver(number).equals(region)) {
                processes.add(Services.healthProcess(number));
            }
        }
        return List.copyOf(processes);
    }
}
