package dev.holdfast.cli.manifest;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.output.OutputOptions;
import dev.holdfast.cli.resource.Removals;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.DryRunOption;
import dev.holdfast.cli.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Creates or replaces resources. */
@Command(
        name = "apply",
        description = "Create or replace the resources in manifest files. Omitted fields take their defaults, and"
                + " nodes that a cluster's manifest omits are removed. Lists what it removes. A rejected manifest does"
                + " not stop the others.")
public final class ApplyCommand implements Callable<Integer> {

    private static final Set<String> REMOVAL_PROBLEMS =
            Set.of("last-healthy-node", "last-route", "confirmation-required");

    /** The conflicts that a change to another resource can resolve. */
    private static final Set<String> CONFLICTS = Set.of(
            "route-taken",
            "listener-taken",
            "published-name-taken",
            "node-in-other-cluster",
            "region-in-use",
            "zone-in-use");

    @Mixin
    private ManifestOptions files = new ManifestOptions();

    @Option(
            names = "--force",
            description = "Apply even if a cluster in service loses all serving nodes, all routes, a listener or its"
                    + " published names. Requires --reason.")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for --force, recorded in the journal.")
    private @Nullable String reason;

    @Option(
            names = "--confirm",
            paramLabel = "ID",
            description = "Confirm that this cluster loses its backup repository or keeps fewer backups, that this"
                    + " application loses all instances in a region, that this DR plan loses steps, or that it is pruned."
                    + " Repeatable.")
    private List<String> confirmed = new ArrayList<>();

    @Option(
            names = "--allow-removals",
            paramLabel = "IDS",
            split = "[ ,]+",
            splitSynopsisLabel = ",",
            description = "--force and --confirm for only these clusters and DR plans, separated by commas or spaces.")
    private List<String> allowed = new ArrayList<>();

    @Option(
            names = "--owner",
            paramLabel = "NAME",
            description = "Record the regions, clusters and DR plans as owned by this set of manifests.")
    private @Nullable String owner;

    @Option(names = "--take-ownership", description = "Also apply resources that have another owner, and replace it.")
    private boolean takeOwnership;

    @Option(
            names = "--prune",
            description = "Delete the resources of --owner that no manifest declares. Data and backups are kept.")
    private boolean prune;

    @Option(
            names = "--wait",
            description = "Retry while the API is unavailable, and exit when the changes are in effect.")
    private boolean await;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Stop waiting after this time. The changes are not undone. Default: 1h.")
    private Duration timeout = Duration.ofHours(1);

    @Mixin
    private ServiceOptions services = new ServiceOptions();

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Session session;
    private ExitCode result = ExitCode.OK;

    /** The IDs of the resources that a dry run would have changed or pruned so far. */
    private final Set<String> previewed = new HashSet<>();

    public ApplyCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (owner == null && (prune || takeOwnership)) {
            throw CommandException.usage("--prune and --take-ownership require --owner");
        }
        List<Manifest> manifests = files.read(session.environment());
        Function<ResourceKind, ApiClient> apis = services.connect(session);
        Waiter waiter = new Waiter(session.environment(), await ? timeout : Duration.ZERO);
        Pruner pruner = new Pruner(apis, manifests, overrides(), dryRun.isEnabled());
        List<Change> changes = new ArrayList<>();

        // A new cluster may need a new region, and the route or port of an old cluster. An old region or zone
        // must be empty.
        Map<Boolean, List<Manifest>> isRegion = manifests.stream()
                .collect(Collectors.partitioningBy(manifest -> manifest.kind() == ResourceKind.REGION));
        List<Manifest> others = isRegion.getOrDefault(false, List.of());
        List<Manifest> losingZones = new ArrayList<>();
        boolean mayEmptyZones = prune || !others.isEmpty();
        for (Manifest region : isRegion.getOrDefault(true, List.of())) {
            applyRegion(region, mayEmptyZones, losingZones::add, apis, waiter).ifPresent(changes::add);
        }
        prune(ResourceKind.DR_PLAN, pruner, waiter);
        prune(ResourceKind.CLUSTER, pruner, waiter);
        others.forEach(manifest -> apply(manifest, apis, waiter).ifPresent(changes::add));
        losingZones.forEach(manifest -> apply(manifest, apis, waiter).ifPresent(changes::add));
        prune(ResourceKind.REGION, pruner, waiter);

        // The result is already known after an error, and waiting would only delay it.
        if (await && !dryRun.isEnabled() && result == ExitCode.OK) {
            waiter.awaitEffect(
                    changes,
                    manifest -> apis.apply(manifest.kind()).get(manifest.kind().path(manifest.id())),
                    this::report);
        }
        return result.value();
    }

    private Overrides overrides() {
        return new Overrides(
                id -> force || allowed.contains(id),
                Optional.ofNullable(reason).or(() -> force ? Optional.empty() : Optional.of("--allow-removals")),
                id -> confirmed.contains(id) || allowed.contains(id),
                Optional.ofNullable(owner),
                takeOwnership);
    }

    /** Passes the region to {@code postponed} if it removes a zone that the later changes may empty. */
    private Optional<Change> applyRegion(
            Manifest region,
            boolean mayEmptyZones,
            Consumer<Manifest> postponed,
            Function<ResourceKind, ApiClient> apis,
            Waiter waiter) {
        try {
            return submit(region, apis, waiter);
        } catch (CommandException e) {
            if (mayEmptyZones && e.problemCode().equals("zone-in-use")) {
                addZones(region, apis, waiter).ifPresent(postponed);
            } else {
                reject(region, e);
            }
            return Optional.empty();
        }
    }

    /** Applies the manifest of a region without removing a zone, and returns what remains to be applied. */
    private Optional<Manifest> addZones(Manifest region, Function<ResourceKind, ApiClient> apis, Waiter waiter) {
        JsonNode live =
                waiter.retry(() -> apis.apply(region.kind()).get(region.kind().path(region.id())));
        JsonNode spec = region.spec().deepCopy();
        ArrayNode zones = spec.withArrayProperty("zones");
        zones.addAll(live.at("/spec/zones")
                .valueStream()
                .filter(zone -> zones.valueStream().noneMatch(zone::equals))
                .toList());
        // A dry run leaves the version as it is.
        return apply(new Manifest(region.kind(), region.id(), region.version(), spec, region.source()), apis, waiter)
                .map(change -> dryRun.isEnabled() ? region : region.rebasedOn(change.after()));
    }

    /** Returns empty, after reporting the reason, if the manifest is rejected. */
    private Optional<Change> apply(Manifest manifest, Function<ResourceKind, ApiClient> apis, Waiter waiter) {
        try {
            return submit(manifest, apis, waiter);
        } catch (CommandException e) {
            reject(manifest, e);
            return Optional.empty();
        }
    }

    private void reject(Manifest manifest, CommandException error) {
        boolean isInconclusive = isInconclusive(error, manifest.spec());
        CommandException failure = Change.failure(manifest, error, isInconclusive);
        reportOrStop(isInconclusive ? inconclusive(failure) : failure);
        suggestRemoval(manifest.kind(), manifest.id(), error);
    }

    private Optional<Change> submit(Manifest manifest, Function<ResourceKind, ApiClient> apis, Waiter waiter) {
        Change change = waiter.retry(
                () -> Change.submit(apis.apply(manifest.kind()), manifest, overrides(), dryRun.isEnabled()));
        if (change.conflict().isPresent()) {
            report(new CommandException(ExitCode.REJECTED, change.conflict().get()));
            return Optional.empty();
        }
        if (!change.isUnchanged()) {
            previewed.add(manifest.id());
        }
        output.printNext(
                session.terminal(),
                manifest.kind().toDocument(change.after()),
                () -> Removals.report(dryRun.label(change.summary()), change.removals()));
        return Optional.of(change);
    }

    private void prune(ResourceKind kind, Pruner pruner, Waiter waiter) {
        List<String> obsolete = prune ? waiter.retry(() -> pruner.findObsolete(kind)) : List.of();
        for (String id : obsolete) {
            String name = kind.singular() + "/" + id;
            try {
                String text =
                        Removals.report(dryRun.label(name + " pruned"), waiter.retry(() -> pruner.delete(kind, id)));
                previewed.add(id);
                if (output.isTable()) {
                    session.terminal().print(text);
                } else {
                    session.terminal().note(text);
                }
            } catch (CommandException e) {
                CommandException failure =
                        new CommandException(e.exitCode(), "cannot prune " + name + ": " + e.getMessage(), e);
                reportOrStop(isInconclusive(e, Json.object()) ? inconclusive(failure) : failure);
                suggestRemoval(kind, id, e);
            }
        }
    }

    /** Returns whether the error of a dry run might not occur once the earlier changes, or a switchover, are made. */
    private boolean isInconclusive(CommandException error, JsonNode spec) {
        if (!dryRun.isEnabled() || error.exitCode() != ExitCode.REJECTED) {
            return false;
        }
        return error.problemCode().equals("node-is-primary")
                || (!previewed.isEmpty() && CONFLICTS.contains(error.problemCode()))
                || (error.problemCode().equals("validation-failed") && refersToPreviewed(spec));
    }

    private boolean refersToPreviewed(JsonNode value) {
        return (value.isString() && previewed.contains(value.asString()))
                || value.propertyNames().stream().anyMatch(previewed::contains)
                || value.valueStream().anyMatch(this::refersToPreviewed);
    }

    private static CommandException inconclusive(CommandException error) {
        return new CommandException(ExitCode.INCONCLUSIVE, error.getMessage(), error);
    }

    private void suggestRemoval(ResourceKind kind, String id, CommandException rejection) {
        if (owner != null && Pruner.KINDS.contains(kind) && REMOVAL_PROBLEMS.contains(rejection.problemCode())) {
            session.terminal()
                    .note("  If this is intended, list " + id + " in --allow-removals: confirmRemovals in the Helm"
                            + " chart, CONFIRM_REMOVALS with Compose, or holdfast_confirm_removals with Ansible.");
        }
    }

    /** The remaining requests would fail in the same way if the API is unavailable or rejects the token. */
    private void reportOrStop(CommandException error) {
        if (error.exitCode() == ExitCode.UNAVAILABLE || error.exitCode() == ExitCode.DENIED) {
            // A dry run that has found an invalid manifest has its answer.
            throw dryRun.isEnabled() && result == ExitCode.REJECTED
                    ? new CommandException(result, error.getMessage(), error)
                    : error;
        }
        report(error);
    }

    private void report(CommandException error) {
        session.terminal().note("error: " + error.getMessage());
        if (result == ExitCode.OK || result == ExitCode.INCONCLUSIVE) {
            result = error.exitCode();
        }
    }
}
