package dev.holdfast.api.version;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** The version of a Holdfast build, such as {@code 0.2.1} or {@code 0.3.0-SNAPSHOT}. */
public record Version(String value) {

    /** Carries the sender's version in the responses of services and agents, and in a gateway's polls. */
    public static final String HEADER = "Holdfast-Version";

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,6}\\.){2}\\d{1,6}([-+][0-9A-Za-z.+-]{1,40})?");

    /** The version of this process. It is {@code 0.0.0-unknown} if Maven did not build it. */
    public static final Version CURRENT = parse(readBuildVersion()).orElseGet(() -> new Version("0.0.0-unknown"));

    /** @throws IllegalArgumentException if the value is not a semantic version */
    public Version {
        if (!SYNTAX.matcher(value).matches()) {
            throw new IllegalArgumentException("a version must have the form MAJOR.MINOR.PATCH, such as 0.2.1");
        }
    }

    /** Returns the version that another process sent, or empty if the text is missing or is not a version. */
    public static Optional<Version> parse(@Nullable String text) {
        return Optional.ofNullable(text).filter(SYNTAX.asMatchPredicate()).map(Version::new);
    }

    /** Compares the three numbers. A development build counts as the release that it precedes. */
    public boolean isAtLeast(Version other) {
        return Arrays.compare(numbers(), other.numbers()) >= 0;
    }

    /** Returns whether the value of a {@link #HEADER} names a release of version 0.1. Delete this method in 0.3. */
    public static boolean isFirstRelease(@Nullable String header) {
        return header != null && header.startsWith("0.1.");
    }

    private int[] numbers() {
        return Arrays.stream(value.split("[-+.]", 4))
                .limit(3)
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private static @Nullable String readBuildVersion() {
        try {
            return PropertiesLoaderUtils.loadProperties(
                            new ClassPathResource("application-version.properties", Version.class))
                    .getProperty("version");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
