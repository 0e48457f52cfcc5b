package dev.holdfast.endtoend;

import static dev.holdfast.endtoend.Installation.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** Runs {@code helm/ShopApplication.java} in a pod that has nothing but the Secret of one of the chart's applications. */
record ShopPod(TestNamespace namespace, String secret) {

    private record Row(String id, long acknowledgedAtMillis) {}

    /** Returns when the application has committed a row. */
    static ShopPod start(TestNamespace namespace, String secret) throws Exception {
        namespace.shell().run("""
                home=$PWD build=$(mktemp -d) PATH='%s/bin':$PATH
                trap 'rm -r "$build"' EXIT
                cd "$build"
                jar -xf "$home/region-service/target/region-service.jar" BOOT-INF/lib
                javac -d . -cp 'BOOT-INF/lib/*' "$home/%sShopApplication.java"
                kubectl -n $HELM_NAMESPACE create configmap %s --from-file shop
                """.formatted(System.getProperty("java.home"), TestNamespace.RESOURCES, secret));
        namespace.apply("shop.yaml", "s/SECRET_NAME/" + secret + "/");
        ShopPod pod = new ShopPod(namespace, secret);
        pod.awaitNextRow();
        return pod;
    }

    /** Runs the action, prints the longest pause between two commits, and asserts that no acknowledged row is lost. */
    void during(String name, Executable action) throws Throwable {
        int first = awaitNextRow().size();
        action.execute();
        List<Row> rows = awaitNextRow();
        IntToLongFunction pauseBefore =
                i -> rows.get(i).acknowledgedAtMillis() - rows.get(i - 1).acknowledgedAtMillis();
        int longest = IntStream.range(first, rows.size())
                .boxed()
                .max(Comparator.comparingLong(pauseBefore::applyAsLong))
                .orElseThrow();
        System.out.println(name + ": acknowledged=" + (rows.size() - first) + " longest_pause_ms="
                + pauseBefore.applyAsLong(longest) + " until="
                + Instant.ofEpochMilli(rows.get(longest).acknowledgedAtMillis()));
        Set<String> stored =
                new HashSet<>(query("SELECT id FROM orders").lines().toList());
        assertThat(rows.stream().filter(row -> !stored.contains(row.id())))
                .as("lost rows")
                .isEmpty();
    }

    /** Returns the output of psql, which connects with the Secret's URI. */
    String query(String sql) throws Exception {
        return namespace.kubectl("exec " + secret + " -c psql --"
                + " sh -c 'psql -XAt \"$(cat /run/secrets/postgresql/shop/uri)\" -c \"" + sql + "\"'");
    }

    void stop() throws Exception {
        namespace.kubectl("delete pod " + secret);
    }

    private List<Row> awaitNextRow() {
        int known = await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(this::rows, _ -> true)
                .size();
        return await("the application commits a row")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(this::rows, rows -> rows.size() > known);
    }

    private List<Row> rows() throws Exception {
        return namespace
                .kubectl("logs " + secret + " -c shop")
                .lines()
                .filter(line -> line.startsWith("acknowledged "))
                .map(line -> line.split(" ", -1))
                .map(fields -> new Row(fields[1], Long.parseLong(fields[2])))
                .toList();
    }
}
