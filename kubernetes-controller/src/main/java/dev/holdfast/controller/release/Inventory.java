package dev.holdfast.controller.release;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the controller remembers: the objects that it may have created, and the release that the API has accepted.
 *
 * <p>It is an annotation of a Role that the controller grants to itself. Helm's Role names only the objects of the current
 * revision, and this one preserves the access to those that wait for their removal. Kubernetes lets the controller
 * grant only what it already has.
 */
final class Inventory {

    private static final String ANNOTATION = "holdfast.dev/inventory";

    /**
     * The stored form.
     *
     * @param declared the digest of the declarations that are in effect; empty if they are unknown
     * @param helmRevision the highest number of an upgrade that has been seen
     * @param superseded whether another revision has followed that upgrade
     */
    record State(List<ObjectReference> objects, String declared, long helmRevision, boolean superseded) {

        State with(Stream<ObjectReference> others) {
            return new State(others.distinct().toList(), declared, helmRevision, superseded);
        }

        State after(long revision) {
            return revision > helmRevision
                    ? new State(objects, declared, revision, false)
                    : new State(objects, declared, helmRevision, superseded || revision < helmRevision);
        }
    }

    private final KubernetesClient client;
    private final ObjectApplier applier;
    private final Release release;
    private final String name;
    private State state = new State(List.of(), "", 0, false);
    private @Nullable Role role;

    /** Reads the inventory. Each change fails with a conflict if another replica has made one since. */
    Inventory(KubernetesClient client, ObjectApplier applier, Release release) {
        this.client = client;
        this.applier = applier;
        this.release = release;
        this.name = release.prefix() + "-inventory";
        this.role = client.rbac().roles().withName(name).get();
        if (role != null) {
            state = client.getKubernetesSerialization()
                    .unmarshal(role.getMetadata().getAnnotations().get(ANNOTATION), State.class);
        }
    }

    List<ObjectReference> objects() {
        return state.objects();
    }

    boolean isDeclared(DesiredState desired) {
        return state.declared().equals(desired.digest());
    }

    /** Returns the confirmed removals. A confirmation applies to its upgrade, and not to a rollback to that revision. */
    List<String> confirmedRemovals() {
        long revision = release.settings().helmRevision();
        return revision == 0 || (revision == state.helmRevision() && !state.superseded())
                ? release.settings().confirmRemovals()
                : List.of();
    }

    /** Records that the revision has been seen, whether or not it takes effect. */
    void addRevision() {
        State next = state.after(release.settings().helmRevision())
                .with(Stream.of(
                                state.objects().stream(),
                                release.settings().inherited().stream().map(ObjectReference::of),
                                Stream.of(release.status(client.getNamespace())))
                        .flatMap(Function.identity()));
        if (!next.equals(state)) {
            state = next;
            grant();
        }
    }

    /** Adds the objects of the release. Call it before creating any of them. */
    void add(DesiredState desired) {
        state = state.with(Stream.concat(state.objects().stream(), desired.references(client.getNamespace()).stream()));
        grant();
    }

    private void grant() {
        release.settings().rules().forEach((namespace, rules) -> {
            Role current = isHome(namespace)
                    ? role
                    : client.rbac()
                            .roles()
                            .inNamespace(namespace)
                            .withName(name)
                            .get();
            Role existing = current == null ? store(namespace, List.of()) : current;
            bind(existing);
            store(
                    namespace,
                    Stream.concat(rulesOf(existing).stream(), rules.stream())
                            .distinct()
                            .toList());
        });
    }

    /** @param digest empty before a change that may succeed only in part */
    void recordDeclared(String digest) {
        state = new State(state.objects(), digest, state.helmRevision(), state.superseded());
        store(client.getNamespace(), rulesOf(Objects.requireNonNull(role)));
    }

    /** Forgets the objects that the release omits, and gives up the access to them. */
    void retain(DesiredState desired) {
        state.objects().stream()
                .map(ObjectReference::namespace)
                .distinct()
                .filter(namespace -> !release.settings().rules().containsKey(namespace))
                .forEach(namespace ->
                        applier.delete(new ObjectReference("rbac.authorization.k8s.io/v1", "Role", namespace, name)));
        state = state.with(desired.references(client.getNamespace()).stream());
        release.settings().rules().forEach(this::store);
    }

    private Role store(String namespace, List<PolicyRule> rules) {
        Role next = new RoleBuilder()
                .withMetadata(applier.newMetadata(namespace, name))
                .withRules(rules)
                .build();
        if (!isHome(namespace)) {
            return applier.put(next);
        }
        next.getMetadata()
                .getAnnotations()
                .put(ANNOTATION, client.getKubernetesSerialization().asJson(state));
        next.getMetadata()
                .setResourceVersion(role == null ? null : role.getMetadata().getResourceVersion());
        Role stored = applier.put(next);
        role = stored;
        return stored;
    }

    /** The Role owns its binding, because the controller could not delete the second of the two. */
    private void bind(Role target) {
        ObjectMeta metadata = applier.newMetadata(target.getMetadata().getNamespace(), name);
        metadata.setOwnerReferences(List.of(ObjectApplier.referenceTo(target, false)));
        applier.put(new RoleBindingBuilder()
                .withMetadata(metadata)
                .withNewRoleRef("rbac.authorization.k8s.io", "Role", name)
                .addNewSubject("", "ServiceAccount", release.controller(), client.getNamespace())
                .build());
    }

    /** The API server returns null for a Role without rules. */
    private static List<PolicyRule> rulesOf(Role role) {
        return Objects.requireNonNullElse(role.getRules(), List.of());
    }

    private boolean isHome(String namespace) {
        return namespace.equals(client.getNamespace());
    }
}
