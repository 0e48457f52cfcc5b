package dev.holdfast.benchmarks.soak;

import dev.holdfast.benchmarks.MarkdownTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The samples of a run, which are also written to {@code usage.csv}. Not thread-safe. */
final class UsageHistory {

    /** One resource of a process, a table or a directory. */
    record Series(String owner, Resource resource) {}

    private final Path file;
    private final List<Map<Series, Long>> samples = new ArrayList<>();

    UsageHistory(Path directory) {
        this.file = directory.resolve("usage.csv");
    }

    /** Adds a sample. A series that it lacks counts as zero, like a kind of resource without rows. */
    void add(Map<Series, Long> sample) throws IOException {
        samples.add(Map.copyOf(sample));
        Files.write(
                file,
                series().stream()
                        .map(series -> series.owner() + "," + series.resource() + ","
                                + String.join(
                                        ",",
                                        values(series).stream()
                                                .map(String::valueOf)
                                                .toList()))
                        .toList());
    }

    /** Returns the series that grow by more than their tolerance. */
    List<Series> growing() {
        return series().stream().filter(series -> !trend(series).isFlat()).toList();
    }

    MarkdownTable table() {
        MarkdownTable table = new MarkdownTable("Resource", "Of", "Middle third", "Last third", "Flat");
        for (Series series : series()) {
            Trend trend = trend(series);
            table.row(
                    series.resource(),
                    series.owner(),
                    series.resource().format(trend.middle()),
                    series.resource().format(trend.last()),
                    trend.isFlat() ? "yes" : "**no**");
        }
        return table;
    }

    private List<Series> series() {
        return samples.stream()
                .flatMap(sample -> sample.keySet().stream())
                .distinct()
                .sorted(Comparator.comparing(Series::resource).thenComparing(Series::owner))
                .toList();
    }

    private List<Long> values(Series series) {
        return samples.stream().map(sample -> sample.getOrDefault(series, 0L)).toList();
    }

    private Trend trend(Series series) {
        return Trend.of(series.resource(), values(series));
    }
}
