package dev.holdfast.region.deployment.kubernetes;

import dev.holdfast.testing.FreePort;
import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * A real Kubernetes control plane on free loopback ports, without kubelets. Pods are created, but run only when
 * {@link #runPods()} is called.
 */
final class KubernetesControlPlane implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String TOKEN = "a-token";

    private static final String RESTRICTED_TOKEN = "restricted-token";

    private static final String NODE_NAME = "machine";

    private static final int KEY_BITS = 2048;

    private static final int PEM_LINE_LENGTH = 64;

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final Path kubeconfig;
    private final KubernetesClient client;
    private final List<String> apiServerArguments;
    private Process apiServer;
    private int pods;

    private KubernetesControlPlane(Path directory) throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.kubeconfig = directory.resolve("kubeconfig");
        String etcd = "http://127.0.0.1:" + FreePort.find();
        String peers = "http://127.0.0.1:" + FreePort.find();
        int port = FreePort.find();
        writeKeys();
        Files.writeString(
                directory.resolve("tokens.csv"),
                TOKEN + ",admin,1,\"system:masters\"\n" + RESTRICTED_TOKEN + ",restricted,2\n");
        Files.writeString(kubeconfig, """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}]
                users: [{name: admin, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: admin, namespace: default}}]
                current-context: test
                """.formatted(port, TOKEN));
        start(
                "etcd",
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
        apiServerArguments = List.of(
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--secure-port=" + port,
                "--cert-dir=" + directory.resolve("certificates"),
                "--token-auth-file=" + directory.resolve("tokens.csv"),
                "--authorization-mode=RBAC",
                "--service-account-issuer=https://kubernetes.default",
                "--service-account-key-file=" + directory.resolve("public.pem"),
                "--service-account-signing-key-file=" + directory.resolve("private.pem"),
                "--service-cluster-ip-range=10.0.0.0/24",
                "--disable-admission-plugins=ServiceAccount");
        apiServer = start("kube-apiserver", apiServerArguments.toArray(String[]::new));
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
                .build();
    }

    /** Starts a control plane that stores all of its data in {@code directory}. */
    static KubernetesControlPlane start(Path directory) throws IOException, GeneralSecurityException {
        KubernetesControlPlane started = new KubernetesControlPlane(directory);
        try {
            Awaitility.await("the Kubernetes API responds")
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                    .until(() -> started.client.namespaces().withName("default").get() != null);
            started.client
                    .nodes()
                    .resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName(NODE_NAME)
                            .addToLabels("topology.kubernetes.io/zone", "b")
                            .endMetadata()
                            .build())
                    .create();
            started.start(
                    "kube-controller-manager",
                    "--kubeconfig=" + started.kubeconfig,
                    "--controllers=deployment-controller,replicaset-controller,endpointslice-controller,garbage-collector-controller",
                    "--secure-port=0",
                    "--leader-elect=false");
            return started;
        } catch (IOException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private void writeKeys() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(KEY_BITS);
        KeyPair pair = generator.generateKeyPair();
        writeKey("private.pem", "PRIVATE KEY", pair.getPrivate().getEncoded());
        writeKey("public.pem", "PUBLIC KEY", pair.getPublic().getEncoded());
    }

    private void writeKey(String file, String kind, byte[] key) throws IOException {
        String text = Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'}).encodeToString(key);
        Files.writeString(
                directory.resolve(file), "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
    }

    private Process start(String executable, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(KubernetesAvailableCondition.findExecutable(executable)
                .orElseThrow()
                .toString());
        command.addAll(List.of(arguments));
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(executable + ".log").toFile())
                .start());
        return processes.getLast();
    }

    void killApiServer() throws InterruptedException {
        apiServer.destroyForcibly().waitFor();
    }

    /** Starts the API server again with the same port and data, and waits until it is ready. */
    void restartApiServer() throws IOException {
        apiServer = start("kube-apiserver", apiServerArguments.toArray(String[]::new));
        Awaitility.await("the API server is ready")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                .until(() -> "ok".equals(client.raw("/readyz")));
    }

    /** Writes a kubeconfig for the user {@code restricted}, who has no permissions until a test grants them. */
    Path restrictedKubeconfig() throws IOException {
        return Files.writeString(
                directory.resolve("restricted-kubeconfig"),
                Files.readString(kubeconfig).replace(TOKEN, RESTRICTED_TOKEN));
    }

    KubernetesClient client() {
        return client;
    }

    Path kubeconfig() {
        return kubeconfig;
    }

    /** Simulates the kubelets: assigns each new pod an address and marks it ready, and removes terminating pods. */
    void runPods() {
        for (Pod pod : client.pods().inNamespace("default").list().getItems()) {
            if (pod.getMetadata().getDeletionTimestamp() != null) {
                client.resource(pod).withGracePeriod(0).delete();
            } else if (pod.getStatus().getPodIP() == null) {
                run(pod);
            }
        }
    }

    private void run(Pod pod) {
        if (pod.getSpec().getNodeName() == null) {
            client.bindings()
                    .inNamespace("default")
                    .resource(new BindingBuilder()
                            .withNewMetadata()
                            .withName(pod.getMetadata().getName())
                            .endMetadata()
                            .withNewTarget()
                            .withKind("Node")
                            .withName(NODE_NAME)
                            .endTarget()
                            .build())
                    .create();
        }
        pods++;
        String address = "10.9.0." + pods;
        client.pods()
                .inNamespace("default")
                .withName(pod.getMetadata().getName())
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"phase": "Running", "podIP": "%s", "podIPs": [{"ip": "%s"}],
                         "conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(address, address));
    }

    @Override
    public void close() {
        client.close();
        for (Process process : processes.reversed()) {
            process.destroy();
            try {
                if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
