package dev.holdfast.testing;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The input of a {@link SeededTest}. Ranges include both bounds, which are chosen more often than other values. */
public final class Generator extends Random {

    private static final int BOUND_ODDS = 10;
    private static final int MAX_TEXT_LENGTH = 100;

    Generator(long seed) {
        // Random begins with nearly the same values for adjacent seeds.
        super(new SplittableRandom(seed).nextLong());
    }

    public int between(int min, int max) {
        return (int) between((long) min, (long) max);
    }

    public long between(long min, long max) {
        return switch (nextInt(BOUND_ODDS)) {
            case 0 -> min;
            case 1 -> max;
            default -> nextLong(min, max + 1);
        };
    }

    /** Returns a number of any sign and magnitude. */
    public long anyLong() {
        return oneOf(List.of(
                oneOf(List.of(Long.MIN_VALUE, -1L, 0L, 1L, Long.MAX_VALUE)),
                nextLong(),
                nextLong() >> nextInt(Long.SIZE)));
    }

    public boolean withProbability(double probability) {
        return nextDouble() < probability;
    }

    public <T> T oneOf(List<T> values) {
        return values.get(nextInt(values.size()));
    }

    public <T extends Enum<T>> T oneOf(Class<T> type) {
        return oneOf(List.of(type.getEnumConstants()));
    }

    public <T> Optional<T> optional(double probability, Supplier<T> value) {
        return withProbability(probability) ? Optional.of(value.get()) : Optional.empty();
    }

    public <T> List<T> listOf(int minSize, int maxSize, Supplier<T> element) {
        return Stream.generate(element).limit(between(minSize, maxSize)).toList();
    }

    /** Returns characters up to {@code max}, at least half of them ASCII on average. */
    public String text(char max) {
        return listOf(0, MAX_TEXT_LENGTH, () -> between(0, nextBoolean() ? Math.min(max, 127) : max)).stream()
                .map(Character::toString)
                .collect(Collectors.joining());
    }
}
