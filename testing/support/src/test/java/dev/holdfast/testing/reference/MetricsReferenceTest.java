package dev.holdfast.testing.reference;

import static dev.holdfast.testing.reference.ReferencePage.code;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/reference/metrics.md} from the Micrometer builders in the sources. */
class MetricsReferenceTest {

    private static final List<String> HEADER =
            List.of("Name", "Prometheus name", "Type", "Unit", "Tags", "Description");

    private static final Map<String, String> TYPE_BY_BUILDER = Map.of(
            "Counter.builder", "counter",
            "FunctionCounter.builder", "counter",
            "Gauge.builder", "gauge",
            "MultiGauge.builder", "gauge",
            "TimeGauge.builder", "gauge",
            "Timer.builder", "timer",
            "FunctionTimer.builder", "timer",
            "LongTaskTimer.builder", "timer",
            "DistributionSummary.builder", "summary");

    /** Methods of {@code MeterRegistry} that create a meter without a description. */
    private static final Set<String> SHORTCUTS =
            Set.of("counter", "gauge", "gaugeMapSize", "gaugeCollectionSize", "timer", "summary");

    private final ReferencePage page = new ReferencePage("metrics.md");
    private final List<String> undescribed = new ArrayList<>();

    @Test
    void describesEveryMeter() throws IOException {
        for (SourceFile source : SourceFile.parseAll()) {
            List<MethodInvocationTree> seen = new ArrayList<>();
            source.all(MethodInvocationTree.class).forEach(call -> {
                List<MethodInvocationTree> chain = chain(call);
                MethodInvocationTree first = chain.getFirst();
                if (TYPE_BY_BUILDER.containsKey(first.getMethodSelect().toString()) && !seen.contains(first)) {
                    seen.add(first);
                    addMeter(source, chain);
                } else if (SHORTCUTS.contains(method(call))
                        && call.getArguments().toString().startsWith("\"holdfast.")) {
                    undescribed.add(source.constant(call.getArguments().getFirst()));
                }
            });
        }

        assertThat(undescribed).as("meters whose builder has no description").isEmpty();
        page.assertUpToDate();
    }

    private void addMeter(SourceFile source, List<MethodInvocationTree> chain) {
        String builder = chain.getFirst().getMethodSelect().toString();
        String type = TYPE_BY_BUILDER.getOrDefault(builder, "");
        String name = source.constant(chain.getFirst().getArguments().getFirst());
        String unit = builder.contains("Time")
                ? "seconds"
                : argument(source, chain, "baseUnit").orElse("");
        String description = argument(source, chain, "description").orElse("");
        if (description.isBlank()) {
            undescribed.add(name);
        }
        Stream<String> tags =
                chain.stream().filter(call -> method(call).matches("tags?")).flatMap(call -> tagKeys(source, call));
        Stream<String> rowTags = source.all(MethodInvocationTree.class)
                .filter(call -> builder.startsWith("MultiGauge") && isRow(call))
                .flatMap(row -> tagKeys(source, row.getArguments().getFirst()));
        String prometheusName = name.replaceAll("\\W", "_")
                + (unit.isEmpty() || name.endsWith("." + unit) ? "" : "_" + unit)
                + (type.equals("counter") ? "_total" : "");
        page.add(
                source.module(),
                HEADER,
                code(name),
                code(prometheusName),
                type,
                unit,
                code(Stream.concat(tags, rowTags).distinct().toList()),
                description);
    }

    /** Returns whether the call creates a row, or puts one into the map for {@code Gauges}. */
    private static boolean isRow(MethodInvocationTree call) {
        return call.getMethodSelect().toString().endsWith("Row.of")
                || (method(call).equals("put") && call.getArguments().toString().startsWith("Tags.of"));
    }

    /** Returns the keys of {@code tag(..)}, {@code tags(..)}, {@code Tags.of(..).and(..)} or a variable. */
    private static Stream<String> tagKeys(SourceFile source, ExpressionTree tags) {
        if (tags instanceof IdentifierTree variable) {
            return tagKeys(
                    source, source.initializer(variable.toString()).orElseThrow(() -> unknownTags(source, tags)));
        }
        if (!(tags instanceof MethodInvocationTree call) || !method(call).matches("tags?|of|and")) {
            throw unknownTags(source, tags);
        }
        List<? extends ExpressionTree> arguments = call.getArguments();
        Stream<String> own = arguments.size() == 1
                ? tagKeys(source, arguments.getFirst())
                : IntStream.range(0, arguments.size() / 2).mapToObj(pair -> source.constant(arguments.get(2 * pair)));
        return call.getMethodSelect() instanceof MemberSelectTree select
                        && method(call).equals("and")
                ? Stream.concat(tagKeys(source, select.getExpression()), own)
                : own;
    }

    private static AssertionError unknownTags(SourceFile source, ExpressionTree tags) {
        return new AssertionError(
                source.path() + ": cannot determine the tag keys of " + tags + "; use tag(key, value)");
    }

    private static Optional<String> argument(SourceFile source, List<MethodInvocationTree> chain, String method) {
        return chain.stream()
                .filter(call -> method(call).equals(method))
                .map(call -> source.constant(call.getArguments().getFirst()))
                .findFirst();
    }

    /** Returns the calls of {@code a().b().c()} in execution order. */
    private static List<MethodInvocationTree> chain(MethodInvocationTree last) {
        List<MethodInvocationTree> chain = new ArrayList<>(List.of(last));
        while (chain.getFirst().getMethodSelect() instanceof MemberSelectTree select
                && select.getExpression() instanceof MethodInvocationTree previous) {
            chain.addFirst(previous);
        }
        return chain;
    }

    private static String method(MethodInvocationTree call) {
        return call.getMethodSelect() instanceof MemberSelectTree select
                ? select.getIdentifier().toString()
                : "";
    }
}
