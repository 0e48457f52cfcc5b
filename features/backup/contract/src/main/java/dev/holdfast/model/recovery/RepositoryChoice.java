package dev.holdfast.model.recovery;

import dev.holdfast.model.backup.RepositoryName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The repository from which a restore reads, and what it reads. */
public record RepositoryChoice(RepositoryName repository, RecoveryPlan plan) {

    private static final Comparator<WalRange> BY_END =
            Comparator.comparingInt(WalRange::timeline).thenComparingLong(WalRange::lastSegment);

    /**
     * Chooses the repository whose WAL extends furthest, or the first if they are equal. One that was down for a while
     * ends earlier without showing a gap, so it serves only a target at a fixed point.
     *
     * @param catalogs at least one. List the second repository before the first, which receives each segment earlier
     * @param isGrowing whether the source's primary will still archive its current WAL to the repository
     * @throws UnrecoverableTargetException with each repository's reason if none can be used
     */
    public static RepositoryChoice of(
            Map<RepositoryName, BackupCatalog> catalogs,
            Optional<ClusterHistory> history,
            RecoveryTarget target,
            Predicate<RepositoryName> isGrowing)
            throws UnrecoverableTargetException {
        Comparator<Map.Entry<RepositoryName, BackupCatalog>> byEnd = Comparator.comparing(
                entry -> entry.getValue().wal().stream().max(BY_END).orElse(null), Comparator.nullsFirst(BY_END));
        List<Map.Entry<RepositoryName, BackupCatalog>> candidates = catalogs.entrySet().stream()
                .sorted(byEnd.reversed().thenComparing(Map.Entry::getKey))
                .toList();
        List<String> reasons = new ArrayList<>();
        for (var candidate : candidates) {
            RepositoryName name = candidate.getKey();
            String prefix = candidates.size() == 1 ? "" : "In " + name.field() + ": ";
            try {
                RecoveryPlan plan =
                        new RecoveryPlanner(candidate.getValue(), history).plan(target, isGrowing.test(name));
                if (!target.replaysAllWal() || byEnd.compare(candidate, candidates.getFirst()) == 0) {
                    return new RepositoryChoice(name, plan);
                }
                reasons.add(prefix + "The WAL ends earlier; set target.repository to " + name + " to accept the loss.");
            } catch (UnrecoverableTargetException e) {
                reasons.add(prefix + e.getMessage());
            }
        }
        throw new UnrecoverableTargetException(String.join(" ", reasons));
    }
}
