package dev.holdfast.benchmarks;

import java.util.Locale;
import java.util.StringJoiner;

/** The last output line of a benchmark: machine-readable, locale-independent {@code name=value} pairs. */
public final class ResultLine {

    private final StringJoiner pairs = new StringJoiner(" ");

    public ResultLine add(String name, long value) {
        pairs.add(name + "=" + value);
        return this;
    }

    /** Adds the value with two decimals. */
    public ResultLine add(String name, double value) {
        pairs.add(name + "=" + String.format(Locale.ROOT, "%.2f", value));
        return this;
    }

    @Override
    public String toString() {
        return pairs.toString();
    }
}
