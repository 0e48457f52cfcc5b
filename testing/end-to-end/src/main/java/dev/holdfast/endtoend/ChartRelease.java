package dev.holdfast.endtoend;

import static org.awaitility.Awaitility.await;

import dev.holdfast.endtoend.ChartValues.Mistake;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A release of the chart with the database {@code db}, to which clients write throughout. It predicts from the values
 * alone what each command must leave in effect, and records where the installation differs.
 */
public final class ChartRelease {

    private static final Duration TIMEOUT = Duration.ofMinutes(8);

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(100);

    /** How long a standby stays down after a command, so that a wrong reaction has time to show. */
    private static final Duration FAULT_DURATION = Duration.ofSeconds(20);

    /** kubectl has applied rendered manifests to the same objects. */
    private static final String HELM_OPTIONS = " --force-conflicts";

    /** Version 0.1.0 has Jobs. */
    private static final String WAIT = " --wait --wait-for-jobs --timeout 6m";

    private static final String RELEASE_LABELS = "app.kubernetes.io/name=holdfast,app.kubernetes.io/instance=holdfast";

    /** Secrets that were rendered without access to the cluster are not applied, so they must not be pruned either. */
    private static final String PRUNED_KINDS = Stream.of(
                    "core/v1/ConfigMap",
                    "core/v1/Service",
                    "core/v1/ServiceAccount",
                    "apps/v1/StatefulSet",
                    "apps/v1/Deployment",
                    "batch/v1/Job",
                    "policy/v1/PodDisruptionBudget")
            .collect(Collectors.joining(" --prune-allowlist ", " --prune-allowlist ", ""));

    private final TestNamespace namespace;
    private final String chart;
    private final String serviceNode;
    private final Map<Integer, ChartValues> revisions = new TreeMap<>();
    private final List<String> removals = new ArrayList<>();
    private final List<String> mismatches = new ArrayList<>();
    private final InetSocketAddress listener;
    private final String password;
    private final WriteTraffic writers;
    private final ControlApi control;
    private Map<String, String> objects;
    private ChartValues accepted = ChartValues.INITIAL;
    private boolean isStandbyDown;

    /**
     * Installs the chart, and starts the writers.
     *
     * @param chart its directory
     */
    public ChartRelease(TestNamespace namespace, String chart) throws Exception {
        this.namespace = namespace;
        this.chart = " holdfast " + chart + " --set image.registry=$HOLDFAST_TEST_REGISTRY";
        serviceNode = namespace.kubectl("get nodes -o jsonpath={.items[0].metadata.name}");
        namespace.kubectl("label --overwrite node " + serviceNode + " holdfast.dev/test-services=true");
        namespace.shell().run("helm install" + this.chart + accepted.options() + WAIT);
        revisions.put(1, accepted);
        // The writers must be able to go on after a command has deleted the chart's own Service.
        namespace.kubectl(
                "expose service holdfast-postgres --name holdfast-writers --type NodePort --labels test=writers");
        listener = new InetSocketAddress(namespace.host(), namespace.nodePort("writers", 5432));
        password = namespace.secret("pg-db", "postgres-password");
        control = namespace.control();
        objects = readObjects();
        settle();
        writers = new WriteTraffic(new WriteTraffic.Target(listener, Map.of(), password), WRITE_INTERVAL);
        writers.start();
    }

    /** A command, or several. */
    public interface Action {
        void run() throws Exception;
    }

    /** Returns the last values that the API must have accepted. */
    public ChartValues accepted() {
        return accepted;
    }

    public List<Integer> revisions() {
        return List.copyOf(revisions.keySet());
    }

    /** Returns the objects that were deleted although the accepted values have them. */
    public List<String> unconfirmedRemovals() {
        return List.copyOf(removals);
    }

    /** Returns the commands with a wrong result, and the states that differed from the accepted values. */
    public List<String> mismatches() {
        return List.copyOf(mismatches);
    }

    public DatabaseControl database() {
        return new DatabaseControl(control);
    }

    /** Runs the action, waits until the accepted values are in effect, and returns the longest pause of the writes. */
    public Duration step(Action action) throws Exception {
        long start = System.nanoTime();
        int replicas = accepted.replicas();
        action.run();
        boolean isSettled = settle();
        Map<String, String> current = readObjects();
        objects.forEach((name, uid) -> {
            boolean isOfRemovedNode = name.matches("Service/holdfast-pg-db-\\d+")
                    && Integer.parseInt(name.replaceAll(".*-", "")) >= Math.min(replicas, accepted.replicas());
            if (!isOfRemovedNode && !uid.equals(current.get(name))) {
                removals.add(name);
            }
        });
        Duration pause = writers.longestWriteOutageSince(start);
        if (!isSettled) {
            upgrade(accepted.with(Mistake.NONE), "");
            settle();
        }
        objects = readObjects();
        return pause;
    }

    /** Stops the writers, and checks every row that they have written. */
    public WriteTraffic.Result finish() throws Exception {
        return writers.finish();
    }

    /** @param options of {@code helm upgrade}; with {@code --rollback-on-failure}, the values must have a mistake */
    public void upgrade(ChartValues values, String options) throws Exception {
        Optional<ChartValues> deployed = Optional.ofNullable(revisions.get(findRevision("deployed")));
        helm("upgrade" + chart + " --take-ownership" + values.options() + options, values);
        int last = findRevision("\\w*");
        if (options.contains("--rollback-on-failure") && !revisions.containsKey(last)) {
            revisions.put(last - 1, values);
            revisions.put(last, deployed.orElseThrow());
            accept(deployed.orElseThrow());
        }
        revisions.putIfAbsent(last, values);
    }

    public void rollBack(int revision) throws Exception {
        ChartValues values = Objects.requireNonNull(revisions.get(revision));
        helm("rollback holdfast " + revision, values);
        revisions.putIfAbsent(findRevision("\\w*"), values);
    }

    /**
     * Applies the rendered chart twice with pruning, as a GitOps tool does. Values without the database are rendered
     * without access to the cluster, as by Argo CD, because the chart would otherwise refuse them.
     */
    public void applyRendered(ChartValues values) throws Exception {
        boolean isOffline = values.mistake() == Mistake.OMITTED;
        String render = "helm template" + chart + values.options() + " --skip-tests"
                + (isOffline
                        ? " | awk -v RS='\\n---\\n' -v ORS='\\n---\\n' '!/\\ntype: holdfast.dev.create-only/'"
                        : " --dry-run=server --take-ownership");
        for (int attempt = 0; attempt < 2; attempt++) {
            Shell.Result result = namespace
                    .shell()
                    .attempt(render + " | kubectl -n $HELM_NAMESPACE apply -f - --prune -l " + RELEASE_LABELS
                            + PRUNED_KINDS);
            if (result.status() != 0) {
                mismatches.add("kubectl apply failed: "
                        + result.errors().strip().lines().toList().getLast());
            }
        }
        accept(values);
        if (!values.isAcceptable()) {
            Thread.sleep(FAULT_DURATION);
        }
    }

    /** @param component such as {@code pg-db} or {@code store-ha} */
    public void restart(String component) throws Exception {
        namespace.kubectl("rollout restart statefulset/holdfast-" + component);
    }

    /**
     * Drains the Kubernetes node of the primary, and returns it to service when the pods run elsewhere. A primary on the
     * node of the services is moved first.
     */
    public void drainNodeOfPrimary() throws Exception {
        for (int ordinal = 0; findNodeOf(database().primaryNode()).equals(serviceNode); ordinal++) {
            switchOverTo("db-" + ordinal);
        }
        String node = findNodeOf(database().primaryNode());
        try {
            namespace.kubectl("drain " + node + " --delete-emptydir-data --force --timeout 8m");
        } finally {
            namespace.kubectl("uncordon " + node);
        }
    }

    private String findNodeOf(String databaseNode) throws Exception {
        return namespace.kubectl("get pod holdfast-pg-" + databaseNode + " -o jsonpath={.spec.nodeName}");
    }

    /** Runs the action while the servers in a standby's pod are frozen. Helm does not wait meanwhile. */
    public void withStandbyDown(Action action) throws Exception {
        String pod = "holdfast-pg-" + (database().primaryNode().equals("db-1") ? "db-0" : "db-1");
        namespace.kubectl("exec " + pod + " -- bash -c 'kill -STOP -1'");
        namespace.kubectl("wait --for condition=Ready=false --timeout 2m pod/" + pod);
        isStandbyDown = true;
        try {
            action.run();
            Thread.sleep(FAULT_DURATION);
        } finally {
            isStandbyDown = false;
            // The pod may have been replaced.
            namespace.shell().attempt("kubectl -n $HELM_NAMESPACE exec " + pod + " -- bash -c 'kill -CONT -1'");
        }
    }

    /** Makes the node the primary, unless it is. */
    public void switchOverTo(String node) throws Exception {
        if (!database().primaryNode().equals(node)) {
            database().switchover(node);
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(
                            database()::primary,
                            view -> view.path("primary").asString().equals(node)
                                    && DatabaseControl.isHealthy(view, accepted.replicas() - 1));
        }
    }

    private void helm(String command, ChartValues values) throws Exception {
        Shell.Result result = namespace.shell().attempt("helm " + command + HELM_OPTIONS + (isStandbyDown ? "" : WAIT));
        boolean isCorrect = values.mistake() == Mistake.NONE
                ? result.status() == 0
                : isStandbyDown
                        || (result.status() != 0
                                && result.errors().contains(values.mistake().expectedError()));
        System.out.println(result.errors().strip());
        if (!isCorrect) {
            mismatches.add("Helm exited with status %d for %s: %s"
                    .formatted(result.status(), values, result.errors().strip()));
        }
        accept(values);
    }

    private void accept(ChartValues values) {
        accepted = values.isAcceptable() ? values : accepted;
    }

    /** Returns the last revision whose status matches. */
    private int findRevision(String status) throws Exception {
        return JsonMapper.shared()
                .readTree(namespace.shell().run("helm history holdfast -o json"))
                .valueStream()
                .filter(revision -> revision.path("status").asString().matches(status))
                .mapToInt(revision -> revision.path("revision").asInt())
                .max()
                .orElse(0);
    }

    /** Returns the UID of each object whose loss would interrupt the database or its clients. */
    private Map<String, String> readObjects() throws Exception {
        return namespace
                .kubectl(
                        "get statefulsets,services,secrets --no-headers -o custom-columns=:kind,:metadata.name,:metadata.uid")
                .lines()
                .map(line -> line.split(" +", -1))
                .filter(fields -> fields[1].matches("holdfast-(tls-)?(pg-.*|app-.*|postgres|store-.*)"))
                .collect(Collectors.toMap(fields -> fields[0] + "/" + fields[1], fields -> fields[2]));
    }

    private boolean settle() {
        List<String> last = new ArrayList<>();
        try {
            await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(3))
                    .until(() -> {
                        try {
                            last.add(findDifference());
                        } catch (IOException | SQLException | AssertionError e) {
                            last.add(e.toString());
                        }
                        // Nothing restores a deleted StatefulSet in time.
                        return last.getLast().isEmpty() || last.getLast().contains("not found");
                    });
        } catch (ConditionTimeoutException e) {
            last.addFirst(e.toString());
        }
        if (!last.getLast().isEmpty()) {
            mismatches.add(accepted + " is not in effect: " + last.getLast());
        }
        return last.getLast().isEmpty();
    }

    /** Returns the first difference from the accepted values; empty if there is none. */
    private String findDifference() throws Exception {
        JsonNode sets = JsonMapper.shared()
                .readTree(namespace.kubectl("get statefulsets holdfast-pg-db holdfast-store-ha -o json"));
        JsonNode database = sets.at("/items/0");
        JsonNode store = sets.at("/items/1");
        boolean isStuck = accepted.mistake() == Mistake.BAD_IMAGE;
        int ready = database.at("/status/readyReplicas").asInt(0);
        Map<String, Boolean> facts = new LinkedHashMap<>();
        facts.put("replicas", database.at("/spec/replicas").asInt() == accepted.replicas());
        facts.put("template", hasTemplate(database, accepted.template()));
        facts.put("pods", isStuck ? ready >= accepted.replicas() - 1 : isRolledOut(database));
        facts.put("store", hasTemplate(store, accepted.storeTemplate()) && isRolledOut(store));
        facts.put(
                "nodes", control.get(DatabaseControl.CLUSTER).at("/spec/nodes").size() == accepted.replicas());
        facts.put("work_mem", query("SHOW work_mem").equals(accepted.workMegabytes() + "MB"));
        facts.put("quorum", DatabaseControl.isHealthy(database().primary(), ready - 1));
        return facts.entrySet().stream()
                .filter(fact -> !fact.getValue())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
    }

    private static boolean hasTemplate(JsonNode set, int template) {
        return set.at("/spec/template/metadata/annotations/template")
                .asString("")
                .equals("t" + template);
    }

    private static boolean isRolledOut(JsonNode set) {
        JsonNode status = set.path("status");
        return status.path("observedGeneration").equals(set.at("/metadata/generation"))
                && Stream.of("replicas", "readyReplicas", "updatedReplicas")
                        .allMatch(field -> status.path(field).equals(set.at("/spec/replicas")));
    }

    /** Returns the first value that the query yields through the read-write listener. */
    public String query(String sql) throws SQLException {
        String url = "jdbc:postgresql://%s:%d/postgres?socketTimeout=10&loginTimeout=10"
                .formatted(listener.getHostString(), listener.getPort());
        try (Connection connection = DriverManager.getConnection(url, "holdfast", password);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }
}
