package dev.holdfast.region.process;

import dev.holdfast.api.version.ProcessView;
import dev.holdfast.api.version.ProcessView.ProcessState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ReplicaReports.Report;
import dev.holdfast.region.model.deployment.Host;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;

/**
 * The processes of the installation.
 *
 * @param versions the distinct versions of the running processes; more than one during an upgrade
 * @param processes sorted by component and ID
 */
record ProcessesView(List<String> versions, List<ProcessView> processes) {

    private static final List<String> SERVICES =
            List.of("region-service", "health-service", "failover-service", ProcessView.GATEWAY);

    private static final BinaryOperator<ProcessView> LATEST = BinaryOperator.maxBy(
            Comparator.comparing(process -> process.observedAt().orElse(Instant.MIN)));

    private record Key(String component, String id) {}

    /** Combines what the replicas have observed with what is declared, so that a silent process is listed too. */
    static ProcessesView of(List<Report> reports, List<Node> nodes, List<Host> hosts) {
        Map<Key, ProcessView> observed = new HashMap<>();
        reports.stream()
                .flatMap(report -> report.processes().stream())
                .forEach(process -> observed.merge(new Key(process.component(), process.id()), process, LATEST));

        List<ProcessView> all = new ArrayList<>();
        for (Node node : nodes) {
            node.failover()
                    .agent()
                    .ifPresent(agent -> all.add(take(
                            observed,
                            new Key(ProcessView.NODE_AGENT, agent.toString()),
                            node.id().value())));
        }
        for (Host host : hosts) {
            all.add(take(
                    observed,
                    new Key(ProcessView.HOST_AGENT, host.agent().toString()),
                    host.id().value()));
        }
        all.addAll(observed.values());
        for (String service : SERVICES) {
            if (all.stream().noneMatch(process -> process.component().equals(service))) {
                all.add(ProcessView.unknown(service, service));
            }
        }
        all.sort(Comparator.comparing(ProcessView::component).thenComparing(ProcessView::id));
        List<String> versions = all.stream()
                .filter(process -> process.state() == ProcessState.RUNNING)
                .flatMap(process -> process.version().stream())
                .distinct()
                .sorted()
                .toList();
        return new ProcessesView(versions, all);
    }

    /** Removes an agent that was observed by its address, and returns it under its declared ID. */
    private static ProcessView take(Map<Key, ProcessView> observed, Key agent, String id) {
        return Objects.requireNonNullElse(observed.remove(agent), ProcessView.unknown(agent.component(), id))
                .withId(id);
    }
}
