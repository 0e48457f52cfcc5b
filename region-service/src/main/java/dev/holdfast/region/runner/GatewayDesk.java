package dev.holdfast.region.runner;

import dev.holdfast.api.GatewayTrafficApi;
import dev.holdfast.api.NodeTrafficView;
import dev.holdfast.client.CallFailures;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Asks all gateways what they lead to the nodes of clusters, and remembers it. Its user never waits for them. */
final class GatewayDesk {

    private static final Logger log = LoggerFactory.getLogger(GatewayDesk.class);

    private final Supplier<Map<String, GatewayTrafficApi>> gateways;
    private final Executor calls;
    private final Map<Question, Answer> answers = new ConcurrentHashMap<>();
    private final Set<Question> asked = ConcurrentHashMap.newKeySet();

    /** @param gateways supplies the current gateways by address */
    GatewayDesk(Supplier<Map<String, GatewayTrafficApi>> gateways, Executor calls) {
        this.gateways = gateways;
        this.calls = calls;
    }

    private record Question(String gateway, ClusterId cluster) {}

    /** @param nodes empty when the gateway didn't answer */
    private record Answer(Map<NodeId, NodeTrafficView> nodes, boolean known) {

        static final Answer NONE = new Answer(Map.of(), false);
    }

    /** Asks about these clusters, where an answer isn't still to come, and forgets the others. */
    void ask(Collection<ClusterId> clusters) {
        Map<String, GatewayTrafficApi> current = gateways.get();
        answers.keySet()
                .removeIf(
                        question -> !clusters.contains(question.cluster()) || !current.containsKey(question.gateway()));
        for (ClusterId cluster : clusters) {
            current.forEach((address, gateway) -> {
                Question question = new Question(address, cluster);
                if (asked.add(question)) {
                    calls.execute(() -> ask(question, gateway));
                }
            });
        }
    }

    private void ask(Question question, GatewayTrafficApi gateway) {
        try {
            answers.put(
                    question,
                    new Answer(
                            gateway.nodes(question.cluster()).stream()
                                    .collect(Collectors.toUnmodifiableMap(NodeTrafficView::node, Function.identity())),
                            true));
        } catch (RestClientException e) {
            log.debug("gateway {} doesn't answer: {}", question.gateway(), CallFailures.told(e));
            answers.put(question, Answer.NONE);
        } finally {
            asked.remove(question);
        }
    }

    /** Those of the nodes to which no gateway leads anybody any more, by the word of all of them. */
    Set<NodeId> drained(ClusterId cluster, Collection<NodeId> nodes) {
        List<Answer> all = gateways.get().keySet().stream()
                .map(gateway -> answer(gateway, cluster))
                .toList();
        Set<NodeId> drained = new HashSet<>();
        if (!all.isEmpty() && all.stream().allMatch(Answer::known)) {
            nodes.stream()
                    .filter(node -> all.stream()
                            .allMatch(answer -> hasNothingOf(answer.nodes().get(node))))
                    .forEach(drained::add);
        }
        return drained;
    }

    private static boolean hasNothingOf(@Nullable NodeTrafficView node) {
        return node == null || (!node.takesTraffic() && node.left() == 0);
    }

    /** What the gateways have led to the nodes of the cluster, by gateway, without those that don't answer. */
    Map<String, Map<NodeId, NodeTrafficView>> traffic(ClusterId cluster) {
        return gateways.get().keySet().stream()
                .filter(gateway -> answer(gateway, cluster).known())
                .collect(Collectors.toUnmodifiableMap(
                        Function.identity(), gateway -> answer(gateway, cluster).nodes()));
    }

    private Answer answer(String gateway, ClusterId cluster) {
        return answers.getOrDefault(new Question(gateway, cluster), Answer.NONE);
    }
}
