package dev.holdfast.benchmarks.chaos;

import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.endtoend.site.Site;
import dev.holdfast.endtoend.site.SiteProcess;
import dev.holdfast.endtoend.site.ThreeSites;
import java.io.IOException;

/** A fault that lasts until {@link ThreeSites#repair}. Sites are given by number. */
sealed interface ChaosFault {

    /** Kills a process, together with its PostgreSQL server. */
    record Kill(int site, SiteProcess process) implements ChaosFault {}

    record KillAgent(int site, SiteProcess cluster) implements ChaosFault {}

    record KillPostmaster(int site, SiteProcess cluster) implements ChaosFault {}

    record KillSite(int site) implements ChaosFault {}

    /** Suspends a process, together with its PostgreSQL server. */
    record Pause(int site, SiteProcess process) implements ChaosFault {}

    record PauseAgent(int site, SiteProcess cluster) implements ChaosFault {}

    record Partition(int site) implements ChaosFault {}

    /** Drops the packets from one site to another. Both still reach the third. */
    record OneWayPartition(int site, int to) implements ChaosFault {}

    record FullDisk(int site, SiteProcess process) implements ChaosFault {}

    int site();

    default void inject(ThreeSites installation) throws IOException, InterruptedException {
        Site site = installation.site(site());
        switch (this) {
            case Kill fault -> installation.node(site, fault.process()).crash();
            case KillAgent fault ->
                RunningQuickstart.signal(
                        "KILL",
                        installation.node(site, fault.cluster()).agent().get().orElseThrow());
            case KillPostmaster fault ->
                installation.node(site, fault.cluster()).killPostmaster();
            case KillSite _ -> site.network().killProcesses();
            case Pause fault -> installation.pause(site, fault.process());
            case PauseAgent fault -> installation.pauseAgent(site, fault.cluster());
            case Partition _ -> installation.partition(site);
            case OneWayPartition fault ->
                site.network().dropPacketsTo(installation.site(fault.to()).network());
            case FullDisk fault -> installation.fillDisk(site, fault.process());
        }
    }
}
