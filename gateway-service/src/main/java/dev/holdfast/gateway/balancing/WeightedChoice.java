package dev.holdfast.gateway.balancing;

import java.util.List;

/** Chooses an index with a probability equal to its share. */
final class WeightedChoice {

    private final double[] cumulative;

    /** @param shares fractions that sum to 1, apart from rounding */
    WeightedChoice(List<Double> shares) {
        cumulative = new double[shares.size()];
        double sum = 0;
        for (int i = 0; i < cumulative.length; i++) {
            sum += shares.get(i);
            cumulative[i] = sum;
        }
    }

    /** Returns whether the first index is always chosen. */
    boolean isAlwaysFirst() {
        return cumulative[0] >= 1;
    }

    /**
     * Returns the index for a sample. There must be at least one share.
     *
     * @param sample a value from 0 to 1
     */
    int indexAt(double sample) {
        int index = 0;
        while (index < cumulative.length - 1 && sample >= cumulative[index]) {
            index++;
        }
        return index;
    }
}
