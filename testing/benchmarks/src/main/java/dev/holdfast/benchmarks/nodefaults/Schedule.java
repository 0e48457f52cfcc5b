package dev.holdfast.benchmarks.nodefaults;

import dev.holdfast.benchmarks.nodefaults.FaultyNode.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Two periods in each of which some nodes of a cluster fail, but never all. Times are from the start of the load.
 *
 * @param rate requests per second to each proxy
 * @param changes in order of time
 * @param description the faults of each period
 */
record Schedule(int number, int nodes, int rate, List<Change> changes, String description) {

    /** The start of each period. The nodes that work in the second one may have just recovered from the first. */
    static final List<Duration> FAULT_STARTS = List.of(Duration.ofSeconds(10), Duration.ofSeconds(35));

    static final Duration FAULT_DURATION = Duration.ofSeconds(20);
    static final Duration DURATION = Duration.ofSeconds(60);

    private static final List<Integer> RATES = List.of(2, 20, 300);

    private enum Fault {
        KILLED,
        UNPLUGGED,
        FROZEN,
        HANGING,
        FAILING,
        UNAVAILABLE,
        /** Killed and started every 1 to 4 s. */
        FLAPPING
    }

    record Change(Duration at, int node, State state) {}

    /** Returns the same schedule for the same arguments. */
    static Schedule random(long seed, int number) {
        RandomGenerator random = new SplittableRandom(seed * 1_000_003 + number);
        int nodes = random.nextInt(2, 9);
        List<Change> changes = new ArrayList<>();
        List<String> periods = new ArrayList<>();
        for (Duration start : FAULT_STARTS) {
            List<Integer> order =
                    new ArrayList<>(IntStream.range(0, nodes).boxed().toList());
            Collections.shuffle(order, random);
            int count = random.nextInt(3) == 0 ? nodes - 1 : random.nextInt(1, nodes);
            boolean mixed = random.nextInt(3) == 0;
            Fault common = pickFault(random);
            List<Fault> faults = IntStream.range(0, count)
                    .mapToObj(_ -> mixed ? pickFault(random) : common)
                    .toList();
            for (int i = 0; i < count; i++) {
                addChanges(changes, order.get(i), faults.get(i), start, random);
            }
            periods.add(faults.stream()
                    .distinct()
                    .sorted()
                    .map(fault -> Collections.frequency(faults, fault) + " "
                            + fault.name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(", ")));
        }
        changes.sort(Comparator.comparing(Change::at));
        return new Schedule(
                number, nodes, RATES.get(number % RATES.size()), List.copyOf(changes), String.join("; then ", periods));
    }

    private static Fault pickFault(RandomGenerator random) {
        return Fault.values()[random.nextInt(Fault.values().length)];
    }

    private static void addChanges(
            List<Change> changes, int node, Fault fault, Duration start, RandomGenerator random) {
        Duration end = start.plus(FAULT_DURATION);
        if (fault == Fault.FLAPPING) {
            boolean down = true;
            for (Duration at = start; at.compareTo(end) < 0; at = at.plusMillis(random.nextInt(1000, 4000))) {
                changes.add(new Change(at, node, down ? State.KILLED : State.HEALTHY));
                down = !down;
            }
        } else {
            changes.add(new Change(start, node, State.valueOf(fault.name())));
        }
        changes.add(new Change(end, node, State.HEALTHY));
    }
}
