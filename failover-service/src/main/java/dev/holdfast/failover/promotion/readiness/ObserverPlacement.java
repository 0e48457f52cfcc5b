package dev.holdfast.failover.promotion.readiness;

import dev.holdfast.failover.promotion.model.SiteLoss.Availability;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.policy.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates the live observers, whose locations have the form {@code REGION} or {@code REGION/ZONE}. */
public record ObserverPlacement(List<Observer> observers) {

    private static final String DEFAULT_LOCATION = "unknown";

    public ObserverPlacement {
        observers = observers.stream().filter(Observer::live).toList();
    }

    Stream<Site> sites() {
        return observers.stream().flatMap(observer -> siteOf(observer).stream());
    }

    /** Applies the quorum rule of ADR 3. The result is unknown if it depends on an observer without a precise location. */
    Availability quorumWithout(Site lost) {
        int declared =
                observers.stream().mapToInt(Observer::declaredObservers).max().orElse(1);
        int quorum = Math.max(declared, observers.size()) / 2 + 1;
        List<Optional<Site>> possible = observers.stream()
                .filter(Observer::canVote)
                .map(ObserverPlacement::siteOf)
                .filter(site -> site.filter(lost::contains).isEmpty())
                .toList();
        if (possible.size() < quorum) {
            return Availability.LOST;
        }
        long certain = possible.stream()
                .flatMap(Optional::stream)
                .filter(site -> !site.contains(lost))
                .count();
        return certain >= quorum ? Availability.AVAILABLE : Availability.UNKNOWN;
    }

    private static Optional<Site> siteOf(Observer observer) {
        List<String> labels = Stream.of(observer.location().split("/", -1))
                .takeWhile(label -> label.matches(DnsLabel.PATTERN))
                .toList();
        return labels.isEmpty() || observer.location().equals(DEFAULT_LOCATION)
                ? Optional.empty()
                : Optional.of(new Site(
                        new RegionId(labels.getFirst()),
                        labels.stream().skip(1).findFirst().map(ZoneId::new)));
    }
}
