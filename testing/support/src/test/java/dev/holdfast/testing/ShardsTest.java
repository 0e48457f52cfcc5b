package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks {@code .ci/shards} and {@code .ci/scenarios} against the test sources and the README. */
class ShardsTest {

    private static final Path ROOT = SourceTree.ROOT;
    private static final Pattern SYSTEM_TAG = Pattern.compile("@[\\w.]*Tag\\(\"(system|sampled)\"\\)");
    private static final Pattern SUPERCLASS = Pattern.compile("\\bclass \\w+\\s+extends (\\w+)");
    private static final Pattern FEATURE_ROW = Pattern.compile("(?m)^\\| \\[([^]]+)]");

    private static final List<TestSource> SOURCES = new ArrayList<>();

    private record TestSource(String module, String name, String text) {

        boolean hasSystemTests() {
            Matcher superclass = SUPERCLASS.matcher(text);
            return SYSTEM_TAG.matcher(text).find()
                    || (superclass.find()
                            && named(superclass.group(1))
                                    .filter(other -> other.module.equals(module) && !other.name.equals(name))
                                    .anyMatch(TestSource::hasSystemTests));
        }

        /** Returns the lines between a declaration and the blank line above it. */
        String annotationsOf(String declaration) {
            assertThat(text.contains(declaration))
                    .as("%s contains \"%s\"", name, declaration)
                    .isTrue();
            int end = text.indexOf(declaration);
            return text.substring(text.lastIndexOf("\n\n", end), end);
        }
    }

    private record Scenario(String feature, String step, String testClass, String method) {}

    @BeforeAll
    static void readSources() throws IOException {
        for (SourceTree tree : SourceTree.all()) {
            for (Path file : tree.files("test/java")) {
                String name = file.getFileName().toString().replace(".java", "");
                SOURCES.add(new TestSource(tree.module(), name, Files.readString(file)));
            }
        }
    }

    @Test
    void everyClassWithSystemTestsIsInExactlyOneShard() throws IOException {
        List<String> classes = SOURCES.stream()
                .filter(source -> !source.text().contains("abstract class " + source.name()))
                .filter(TestSource::hasSystemTests)
                .map(TestSource::name)
                .toList();
        List<String> lines = entries("shards");
        List<String> members =
                lines.stream().filter(line -> !line.startsWith("[")).toList();

        assertThat(lines.getFirst()).as("the header of the first shard").startsWith("[");
        assertThat(classes)
                .as("the system profile runs only classes named *IT or *Test")
                .allMatch(name -> name.endsWith("IT") || name.endsWith("Test"));
        assertThat(classes.stream().filter(name -> !members.contains(name)))
                .as("classes with system tests that must be added to a shard in .ci/shards")
                .isEmpty();
        assertThat(members.stream().filter(name -> !classes.contains(name)))
                .as("classes in .ci/shards that have no system test")
                .isEmpty();
        assertThat(members).as("the classes in .ci/shards").doesNotHaveDuplicates();
        assertThat(members)
                .as("shards select classes by their simple name, which must be unique")
                .allMatch(name -> named(name).count() == 1);
    }

    @Test
    void everyFeatureInTheReadmeHasAScenario() throws IOException {
        String readme = Files.readString(ROOT.resolve("README.md"));
        int start = readme.indexOf("\n## Features");
        List<String> features = FEATURE_ROW
                .matcher(readme.substring(start, readme.indexOf("\n## ", start + 1)))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(scenarios().stream().map(Scenario::feature).distinct())
                .as("the features in .ci/scenarios")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(features);
    }

    @Test
    void everyScenarioIsAnIntegrationTestThatItsStepRuns() throws IOException {
        for (Scenario scenario : scenarios()) {
            assertThat(scenario.testClass()).endsWith("IT");
            assertThat(named(scenario.testClass()).count())
                    .as("classes named %s", scenario.testClass())
                    .isOne();
            TestSource source = named(scenario.testClass()).findFirst().orElseThrow();
            String annotations = source.annotationsOf("class " + scenario.testClass())
                    + source.annotationsOf("void " + scenario.method() + "(");

            assertThat(scenario.step())
                    .as("the step of %s", scenario)
                    .isIn(
                            SYSTEM_TAG.matcher(annotations).find()
                                    ? List.of("system", "installation")
                                    : List.of("verify"));
        }
    }

    private static Stream<TestSource> named(String name) {
        return SOURCES.stream().filter(source -> source.name().equals(name));
    }

    private static List<Scenario> scenarios() throws IOException {
        return entries("scenarios").stream()
                .map(line -> line.split(" *[|#] *", -1))
                .map(columns -> new Scenario(columns[0], columns[1], columns[2], columns[3]))
                .toList();
    }

    private static List<String> entries(String file) throws IOException {
        return Files.readAllLines(ROOT.resolve(".ci").resolve(file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
