package dev.holdfast.endtoend;

import java.util.Map;
import java.util.UUID;

/**
 * A new namespace of the current kubeconfig's cluster, which enforces the restricted Pod Security profile. A release in
 * it is named holdfast. See docs/guides/testing-installations.md.
 *
 * @param host the address of a Kubernetes node, for node ports
 * @param shell has the namespace in {@code HELM_NAMESPACE}, the host in {@code NODE}, and the images' tag in {@code TAG}
 */
public record TestNamespace(String name, String host, Shell shell) {

    public static final String RESOURCES = "testing/end-to-end/src/test/resources/helm/";
    public static final String RELEASE = " holdfast helm/holdfast --set image.registry=$HOLDFAST_TEST_REGISTRY";
    public static final String WAIT = " --wait --timeout 8m";

    /** Skips the test if there is no cluster. */
    public static TestNamespace create(String purpose) throws Exception {
        Shell plain = new Shell(Map.of());
        plain.require(
                "test -n \"$HOLDFAST_TEST_REGISTRY\" && helm version && kubectl version",
                "Install helm and kubectl, and set HOLDFAST_TEST_REGISTRY; see docs/guides/testing-installations.md");
        String host = plain.run(
                "kubectl get nodes -o jsonpath='{.items[0].status.addresses[?(@.type==\"InternalIP\")].address}'"
                        + " | cut -d' ' -f1");
        String tag = plain.run("sed -n 's/^appVersion: //p' helm/holdfast/Chart.yaml");
        String name = "holdfast-" + purpose + "-" + UUID.randomUUID().toString().substring(0, 8);
        plain.run("kubectl create namespace " + name);
        plain.run("kubectl label namespace " + name + " pod-security.kubernetes.io/enforce=restricted");
        return new TestNamespace(name, host, new Shell(Map.of("HELM_NAMESPACE", name, "NODE", host, "TAG", tag)));
    }

    public String kubectl(String arguments) throws Exception {
        return shell.run("kubectl -n " + name + " " + arguments);
    }

    /** Applies a file of {@link #RESOURCES}, after completing its image names and running further sed commands. */
    public void apply(String file, String edits) throws Exception {
        shell.run("sed -E \"s,IMAGE_([-a-z]+),$HOLDFAST_TEST_REGISTRY/\\1:$TAG,; " + edits + "\" " + RESOURCES + file
                + " | kubectl -n " + name + " apply -f -");
    }

    public String secret(String suffix, String key) throws Exception {
        return kubectl("get secret holdfast-%s -o jsonpath='{.data.%s}' | base64 -d"
                .formatted(suffix, key.replace(".", "\\.")));
    }

    public int nodePort(String service, int port) throws Exception {
        return Integer.parseInt(kubectl("get service holdfast-%s -o jsonpath='{.spec.ports[?(@.port==%d)].nodePort}'"
                .formatted(service, port)));
    }

    /** Returns the base URL for HTTP traffic. */
    public String gateway() throws Exception {
        return "http://" + host + ":" + nodePort("gateway", 80);
    }

    /** Returns a client with the generated admin token. */
    public ControlApi control() throws Exception {
        return control(secret("auth", "admin-token"), secret("tls-gateway", "ca.crt"));
    }

    public ControlApi control(String token, String authorities) throws Exception {
        return ControlApi.overTls(host + ":" + nodePort("control", 9000), token, authorities);
    }

    public void printLogs() throws Exception {
        System.out.println(shell.attempt("kubectl -n " + name + " get pods,events; kubectl -n " + name
                        + " logs --prefix --tail 200 --ignore-errors -l app.kubernetes.io/name=holdfast")
                .output());
    }

    /** Prints the logs, and waits until the pods are gone, so that they do not slow down the next test class. */
    public void delete() throws Exception {
        printLogs();
        // The controller goes first, so that it does not restore the others.
        kubectl("delete deployments,statefulsets,cronjobs,jobs --all --wait=false");
        kubectl("delete pods --all --grace-period 1");
        kubectl("delete namespace --wait=false " + name);
    }
}
