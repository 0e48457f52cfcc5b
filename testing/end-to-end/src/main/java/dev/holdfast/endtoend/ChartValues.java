package dev.holdfast.endtoend;

/**
 * The values of one revision of a {@link ChartRelease}, in addition to history.yaml.
 *
 * @param workMegabytes the parameter {@code work_mem}
 * @param template an annotation of the database's pods
 * @param storeTemplate an annotation of the store's pods
 */
public record ChartValues(int replicas, int workMegabytes, int template, int storeTemplate, Mistake mistake) {

    public static final ChartValues INITIAL = new ChartValues(3, 5, 0, 0, Mistake.NONE);

    /** What is wrong with the values. */
    public enum Mistake {
        NONE("", ""),
        INVALID(",postgresClusters.db.check.timeout=1m", "check.timeout"),
        /** The API accepts the declaration, but the pods cannot start. */
        BAD_IMAGE(",postgresClusters.db.image=localhost/missing:1", "localhost/missing:1"),
        /** The database is missing. */
        OMITTED("", "confirmRemovals");

        private final String option;
        private final String expectedError;

        Mistake(String option, String expectedError) {
            this.option = option;
            this.expectedError = expectedError;
        }

        /** Returns what the error message must contain. */
        public String expectedError() {
            return expectedError;
        }
    }

    public boolean isAcceptable() {
        return mistake == Mistake.NONE || mistake == Mistake.BAD_IMAGE;
    }

    public ChartValues withReplicas(int other) {
        return new ChartValues(other, workMegabytes, template, storeTemplate, mistake);
    }

    public ChartValues withNextParameter() {
        return new ChartValues(replicas, workMegabytes + 1, template, storeTemplate, mistake);
    }

    public ChartValues withNextTemplate() {
        return new ChartValues(replicas, workMegabytes, template + 1, storeTemplate, mistake);
    }

    public ChartValues withNextStoreTemplate() {
        return new ChartValues(replicas, workMegabytes, template, storeTemplate + 1, mistake);
    }

    public ChartValues with(Mistake other) {
        return new ChartValues(replicas, workMegabytes, template, storeTemplate, other);
    }

    /** Returns the options of Helm. */
    String options() {
        String common = " -f " + TestNamespace.RESOURCES + "history.yaml --set tls.controlHosts={$NODE}"
                + ",store.pod.annotations.template=t" + storeTemplate;
        return mistake == Mistake.OMITTED
                ? common
                : common + ",postgresClusters.db.replicas=" + replicas
                        + ",postgresClusters.db.postgresql.parameters.work_mem=" + workMegabytes + "MB"
                        + ",postgresClusters.db.pod.annotations.template=t" + template + mistake.option;
    }
}
