package dev.holdfast.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory {@code src} of the repository. A module has its own, and one for each feature that extends it.
 *
 * @param module the directory of the module that compiles it, relative to {@link #ROOT}
 */
public record SourceTree(String module, Path directory) {

    public static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
            .filter(directory -> Files.exists(directory.resolve("mvnw")))
            .findFirst()
            .orElseThrow();

    public static final Path FEATURES = ROOT.resolve("features");

    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Pattern SIDE = Pattern.compile("<feature.side>(.+)</feature.side>");
    private static final List<SourceTree> ALL = findAll();

    /** Returns the trees in the order of their modules. */
    public static List<SourceTree> all() {
        return ALL;
    }

    /** Returns the tree that declares a class. */
    public static SourceTree of(Class<?> type) {
        return ALL.stream()
                .filter(tree -> tree.sourcesOf(type).findAny().isPresent())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no module has the source of " + type));
    }

    /** Returns the file that declares a class, if this tree has it. */
    public Stream<Path> sourcesOf(Class<?> type) {
        String name = type.getNestHost().getName().replace('.', '/') + ".java";
        return Stream.of("main/java", "test/java")
                .map(sources -> directory.resolve(sources, name))
                .filter(Files::exists);
    }

    /** Returns the files below a subdirectory such as {@code main/java}, sorted, or none if it does not exist. */
    public List<Path> files(String subdirectory) {
        if (!Files.isDirectory(directory.resolve(subdirectory))) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(directory.resolve(subdirectory))) {
            return paths.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<SourceTree> findAll() {
        List<SourceTree> trees = new ArrayList<>();
        try {
            Matcher modules = MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")));
            while (modules.find()) {
                String module = modules.group(1);
                trees.add(new SourceTree(module, ROOT.resolve(module, "src")));
                Matcher side = SIDE.matcher(Files.readString(ROOT.resolve(module, "pom.xml")));
                if (side.find() && Files.isDirectory(FEATURES)) {
                    try (Stream<Path> features = Files.list(FEATURES)) {
                        features.sorted()
                                .map(feature -> feature.resolve(side.group(1), "src"))
                                .filter(Files::isDirectory)
                                .forEach(directory -> trees.add(new SourceTree(module, directory)));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(trees);
    }
}
