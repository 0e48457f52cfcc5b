package dev.holdfast.region.deployment.decision;

/**
 * The number of occurrences in a sample, with the bounds of the Wilson score interval for the true proportion (E. B.
 * Wilson, "Probable Inference, the Law of Succession, and Statistical Inference", 1927).
 */
record Proportion(long count, long sampleSize) {

    /** Returns the observed proportion from 0 to 1; 0 for an empty sample. */
    double value() {
        return sampleSize == 0 ? 0 : Math.min(1, (double) count / sampleSize);
    }

    /** Returns the proportion that lies {@code deviations} standard deviations below; 0 for an empty sample. */
    double lowerBound(double deviations) {
        return sampleSize == 0 ? 0 : bound(-deviations);
    }

    /** Returns the proportion that lies {@code deviations} standard deviations above; 1 for an empty sample. */
    double upperBound(double deviations) {
        return sampleSize == 0 ? 1 : bound(deviations);
    }

    private double bound(double z) {
        double p = value();
        double n = (double) sampleSize;
        return (p + z * z / (2 * n) + z * Math.sqrt(p * (1 - p) / n + z * z / (4 * n * n))) / (1 + z * z / n);
    }
}
