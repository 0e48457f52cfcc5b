package dev.holdfast.benchmarks;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a benchmark: a table, the test environment, and the same values in machine-readable form.
 *
 * @param comparedProducts the products that Holdfast was compared with, including their versions
 * @param passed whether all machine-independent correctness checks passed; performance does not affect it
 */
public record BenchmarkResult(
        MarkdownTable table, List<String> comparedProducts, ResultLine resultLine, boolean passed) {

    /** Creates the result of a benchmark that has no correctness checks. */
    public BenchmarkResult(MarkdownTable table, List<String> comparedProducts, ResultLine resultLine) {
        this(table, comparedProducts, resultLine, true);
    }

    void print() throws IOException {
        table.lines().forEach(System.out::println);
        System.out.println(Stream.concat(Stream.of(MachineInfo.describe()), comparedProducts.stream())
                .collect(Collectors.joining("; ")));
        System.out.println(resultLine);
    }
}
