package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.Condition;
import dev.holdfast.api.agent.ObjectsApi;
import dev.holdfast.api.agent.ObjectsRequest;
import dev.holdfast.api.agent.ObjectsResponse;
import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.failover.objects.ObjectsReconciler;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.objects.RoleSpec;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.objects.ObjectsState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.client.ResourceAccessException;

class ObjectsReconcilerTest extends ClusterApiTestBase {

    private static final List<String> HBA = List.of("host all all all scram-sha-256");
    private static final RoleSpec SHOP = RoleSpec.DEFAULT.withPassword(Optional.of(Secret.of("secret-file:shop")));

    private final Map<NodeId, ObjectsRequest> requests = new HashMap<>();
    private final Map<NodeId, ObjectsResponse> responses = new HashMap<>();
    private final Set<NodeId> unreachable = new HashSet<>();

    @TempDir
    private Path files;

    @Autowired
    private ClusterStateReplica cache;

    private Controller<ClusterId> controller;

    @BeforeEach
    void createController() throws IOException {
        Files.writeString(files.resolve("shop"), "SECRET-1\n");
        ObjectsApi agent = request -> {
            if (unreachable.contains(request.node())) {
                throw new ResourceAccessException("refused");
            }
            requests.put(request.node(), request);
            return responses.getOrDefault(
                    request.node(), new ObjectsResponse(Optional.empty(), List.of(), List.of(), false));
        };
        controller = new ReconcilerRuntime(
                        CLUSTERS.store, CLUSTERS.store, "test", System::nanoTime, new SimpleMeterRegistry())
                .newController(
                        new ControllerOptions("objects", 1, Duration.ofMinutes(1), Duration.ofMillis(1)),
                        new ObjectsReconciler(
                                CLUSTERS.store, cache::state, _ -> agent, new SecretFiles(Optional.of(files))));
        awaitSteady();
        CLUSTERS.await(db, () -> cache.state().clusters().containsKey(db));
    }

    @AfterEach
    void stopController() {
        controller.stop();
    }

    private Optional<Condition> condition() {
        return CLUSTERS.store.read(
                view -> ObjectsState.conditionOf(view, view.clusterSnapshot(db).orElseThrow()));
    }

    private Condition reconcile() {
        controller.runOnce();
        return condition().orElseThrow();
    }

    private ObjectsRequest requestTo(NodeId node) {
        return Objects.requireNonNull(requests.get(node));
    }

    private Optional<String> passwordSentTo(NodeId node) {
        return Objects.requireNonNull(requestTo(node).roles().get("shop"))
                .password()
                .map(Secret::reveal);
    }

    @Test
    void storedFormatIsUnchanged() {
        StoredFormat.verify(ObjectsState.TYPE.kind(), ObjectsState.class);
    }

    @Test
    void sendsRolesToEachNewPrimaryAndRecordsToAllNodes() {
        controller.runOnce();
        assertThat(condition()).isEmpty();
        assertThat(requests).doesNotContainKey(primary());

        CLUSTERS.declareObjects(db, Map.of("shop", SHOP), HBA);
        assertThat(condition().orElseThrow().status()).isEqualTo(Condition.Status.UNKNOWN);
        assertThat(reconcile().status()).isEqualTo(Condition.Status.TRUE);
        assertThat(passwordSentTo(primary())).contains("SECRET-1");
        assertThat(requestTo(agent("b").node).roles()).isEmpty();
        assertThat(requestTo(agent("b").node).hba()).isEqualTo(HBA);
        Revision settled = revision();
        reconcile();
        assertThat(revision()).isEqualTo(settled);

        unreachable.add(primary());
        failOver();
        assertThat(condition().orElseThrow().status()).isEqualTo(Condition.Status.UNKNOWN);
        assertThat(reconcile().status()).isEqualTo(Condition.Status.TRUE);
        assertThat(passwordSentTo(primary())).contains("SECRET-1");

        unreachable.add(primary());
        assertThat(reconcile().message()).startsWith("Waiting for " + primary());
    }

    @Test
    void followsSecretFileAndKeepsPasswordIfItIsMissing() throws IOException {
        CLUSTERS.declareObjects(db, Map.of("shop", SHOP), List.of());
        unreachable.add(agent("c").node);
        assertThat(reconcile().status()).isEqualTo(Condition.Status.TRUE);

        Files.writeString(files.resolve("shop"), "SECRET-2");
        responses.put(
                primary(), new ObjectsResponse(Optional.empty(), List.of("changed a password"), List.of(), false));
        reconcile();
        assertThat(passwordSentTo(primary())).contains("SECRET-2");
        assertThat(events("OBJECTS_.*")).containsExactly("OBJECTS_APPLIED", "OBJECTS_CHANGED");

        Files.delete(files.resolve("shop"));
        assertThat(reconcile().message()).startsWith("roles[shop].password: cannot use secret-file:shop");
        assertThat(condition().orElseThrow().reason()).isEqualTo("FAILING");
        assertThat(passwordSentTo(primary())).isEmpty();
        assertThat(CLUSTERS.events(db).toString()).doesNotContain("SECRET");
    }

    @Test
    void reportsErrorOnlyForTheDeclarationThatCausedIt() {
        CLUSTERS.declareObjects(db, Map.of(), HBA);
        responses.put(
                agent("b").node, new ObjectsResponse(Optional.empty(), List.of(), List.of("hba[0]: invalid"), true));
        assertThat(reconcile())
                .isEqualTo(new Condition(
                        "OBJECTS_APPLIED", Condition.Status.FALSE, "REJECTED", "hba[0]: invalid (on " + db + "-b)"));

        CLUSTERS.declareObjects(db, Map.of("shop", SHOP), HBA);
        assertThat(condition().orElseThrow().status()).isEqualTo(Condition.Status.UNKNOWN);
        unreachable.add(agent("b").node);
        assertThat(reconcile().message()).startsWith("Waiting for " + db + "-b");
    }

    @Test
    void removesRecordsFromNodeThatWasUnreachable() {
        CLUSTERS.declareObjects(db, Map.of(), HBA);
        reconcile();
        NodeId standby = agent("c").node;

        unreachable.add(standby);
        CLUSTERS.declareObjects(db, Map.of(), List.of());
        assertThat(reconcile().message()).startsWith("Waiting for " + standby);

        unreachable.clear();
        controller.runOnce();
        assertThat(requestTo(standby).hba()).isEmpty();
        assertThat(condition()).isEmpty();
    }
}
