package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares servers by the output of {@code pg_dumpall}, independently of the comparisons that an upgrade makes. */
public final class NormalizedDump {

    private static final Pattern HOLDFAST_OBJECT = Pattern.compile("holdfast_(upgrade|agent)|ROLE holdfast\\b");

    /** Only some versions record these properties of a membership. */
    private static final Pattern DEFAULTS = Pattern.compile("( WITH|,) INHERIT TRUE| GRANTED BY \\w+");

    private NormalizedDump() {}

    /**
     * Returns one sorted entry for each role statement, object and table's rows, prefixed with its database. Omits the
     * objects of Holdfast and of an upgrade.
     *
     * @param binDir the programs of the newest version that is compared
     * @param directory receives the output
     * @throws IOException if {@code pg_dumpall} fails
     * @throws InterruptedException if interrupted while it runs
     */
    public static List<String> of(Path binDir, int port, String user, String password, Path directory)
            throws IOException, InterruptedException {
        Path output = directory.resolve("dump-" + port + ".sql");
        Path errors = directory.resolve("dump-" + port + ".errors");
        ProcessBuilder builder = new ProcessBuilder(
                        binDir.resolve("pg_dumpall").toString(),
                        "--host=127.0.0.1",
                        "--port=" + port,
                        "--username=" + user,
                        "--no-subscriptions",
                        "--encoding=UTF8")
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        builder.environment().put("PGPASSWORD", password);
        if (builder.start().waitFor() != 0) {
            throw new IOException("pg_dumpall failed: " + Files.readString(errors));
        }
        return normalize(Files.readString(output));
    }

    private static List<String> normalize(String dump) {
        List<String> entries = new ArrayList<>();
        String[] databases = dump.split("\n--\n-- Database ", -1);
        for (String line : withoutComments(databases[0])) {
            entries.add(DEFAULTS.matcher(line).replaceAll(""));
        }
        for (String database : List.of(databases).subList(1, databases.length)) {
            String name = database.substring(0, database.indexOf(" dump\n"));
            for (String object : database.split("\n--\n(?=-- (Data for )?Name: )", -1)) {
                List<String> lines = withoutComments(object);
                if (object.startsWith("-- Data for ")) {
                    lines.sort(null);
                }
                entries.add(name + ": " + String.join("\n", lines));
            }
        }
        entries.removeIf(HOLDFAST_OBJECT.asPredicate());
        entries.sort(null);
        return entries;
    }

    /** Also omits session settings, which precede whichever object is the first to need them. */
    private static List<String> withoutComments(String text) {
        return text.lines()
                .filter(line -> !line.matches("|--.*|\\\\(un)?restrict .*|SET default_table\\w+ = .*"))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Fails with the entries that only one of the dumps has. */
    public static void assertEqual(List<String> expected, List<String> actual) {
        List<String> differences = new ArrayList<>();
        expected.stream().filter(entry -> !actual.contains(entry)).forEach(entry -> differences.add("- " + entry));
        actual.stream().filter(entry -> !expected.contains(entry)).forEach(entry -> differences.add("+ " + entry));
        assertThat(differences).as("the differences between the dumps").isEmpty();
    }
}
