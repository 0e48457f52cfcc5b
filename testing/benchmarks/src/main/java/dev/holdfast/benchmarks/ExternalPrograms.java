package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Helpers for third-party programs installed from Debian packages. */
public final class ExternalPrograms {

    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");

    private ExternalPrograms() {}

    /** Returns instructions for installing the packages, or empty if all of the programs exist. */
    public static Optional<String> missingPrerequisite(String packages, Path... programs) {
        return Arrays.stream(programs).allMatch(Files::exists)
                ? Optional.empty()
                : Optional.of(
                        "required programs are missing; run: apt-get install -y --no-install-recommends " + packages);
    }

    /**
     * Returns the name and version of a program, such as {@code nginx 1.22.1}.
     *
     * @param command a command whose output has the program's version as its first version number
     */
    public static String version(String name, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return name + " "
                + VERSION.matcher(output)
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse("(unknown version)");
    }
}
