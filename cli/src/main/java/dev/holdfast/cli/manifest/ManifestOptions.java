package dev.holdfast.cli.manifest;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option that names manifest files. */
final class ManifestOptions {

    private static final Pattern MANIFEST_FILE = Pattern.compile("[^.].*\\.(yaml|yml|json)");

    @Option(
            names = {"-f", "--filename"},
            required = true,
            paramLabel = "PATH",
            description = "A manifest file, a directory of *.yaml, *.yml and *.json files, or - for standard input."
                    + " Repeatable.")
    private List<Path> paths = new ArrayList<>();

    /**
     * Reads all manifests, and sorts them so that each kind follows the kinds that it can refer to.
     *
     * @throws CommandException if a file is unreadable or malformed, or a resource is declared twice
     */
    List<Manifest> read(InputStream standardInput) {
        List<List<Manifest>> documents = new ArrayList<>();
        for (Path path : paths) {
            try {
                documents.addAll(read(path, standardInput));
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        }
        if (documents.isEmpty()) {
            throw CommandException.usage("no manifests found in " + paths);
        }
        List<Manifest> manifests = documents.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Manifest::kind))
                .toList();
        rejectDuplicates(manifests);
        return manifests;
    }

    static CommandException unreadable(Path path, IOException cause) {
        return new CommandException(
                ExitCode.USAGE,
                "cannot read " + path + (cause instanceof NoSuchFileException ? ": no such file" : ": " + cause),
                cause);
    }

    private static void rejectDuplicates(List<Manifest> manifests) {
        Map<String, Manifest> byName = new HashMap<>();
        for (Manifest manifest : manifests) {
            Manifest earlier = byName.put(manifest.name(), manifest);
            if (earlier != null) {
                throw CommandException.usage(
                        manifest.name() + " is declared twice, in " + earlier.source() + " and " + manifest.source());
            }
        }
    }

    private static List<List<Manifest>> read(Path path, InputStream standardInput) throws IOException {
        if (path.toString().equals("-")) {
            return ManifestParser.parse("stdin", new String(standardInput.readAllBytes(), StandardCharsets.UTF_8));
        }
        List<List<Manifest>> documents = new ArrayList<>();
        for (Path file : Files.isDirectory(path) ? manifestFiles(path) : List.of(path)) {
            documents.addAll(ManifestParser.parse(file.toString(), Files.readString(file)));
        }
        return documents;
    }

    private static List<Path> manifestFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> MANIFEST_FILE
                            .matcher(String.valueOf(file.getFileName()))
                            .matches())
                    .sorted()
                    .toList();
        }
    }
}
