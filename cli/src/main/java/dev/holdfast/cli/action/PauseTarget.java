package dev.holdfast.cli.action;

import dev.holdfast.cli.api.ApiPath;
import dev.holdfast.cli.resource.ResourceKind;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects the clusters whose automatic failover is paused or resumed. */
final class PauseTarget {

    @Parameters(paramLabel = "CLUSTER", description = "ID of the cluster.")
    private String cluster = "";

    @Option(
            names = "--all",
            description = "Instead of CLUSTER: change the global pause, which also applies to future clusters.")
    private boolean all;

    ApiPath path(String action) {
        return all ? ApiPath.of("failovers", action) : ResourceKind.CLUSTER.path(cluster, "failover", action);
    }

    boolean isGlobal() {
        return all;
    }

    String describe() {
        return all ? "all clusters" : "cluster " + cluster;
    }
}
