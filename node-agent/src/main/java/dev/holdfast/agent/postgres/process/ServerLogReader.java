package dev.holdfast.agent.postgres.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.agent.process.OutputFile;
import dev.holdfast.api.agent.LogResponse;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the end of the server log from the server's output and the files of its logging collector. Needs no running
 * server. Only the agent's own configuration decides which directory is read, and symbolic links are not followed, so
 * the users of the database cannot direct it to other files.
 */
public final class ServerLogReader {

    /** The extensions of the destinations {@code stderr}, {@code csvlog} and {@code jsonlog}. */
    private static final Set<String> EXTENSIONS = Set.of(".log", ".csv", ".json");

    private final Path output;
    private final Path data;
    private final Path collectorDirectory;

    private record LogFile(Path path, FileTime modified) {}

    /** @param parameters the server parameters in the agent's configuration, not those that the cluster declares */
    public ServerLogReader(Path output, Path data, Map<String, String> parameters) {
        this.output = output;
        this.data = data;
        this.collectorDirectory =
                data.resolve(parameters.getOrDefault("log_directory", "log")).normalize();
    }

    /**
     * Returns the last lines within {@link LogResponse#MAX_BYTES}, or none if the server has never started.
     *
     * @throws IOException if a file or directory is unreadable, or the output file is a symbolic link
     */
    public LogResponse read(int maxLines) throws IOException {
        List<String> lines = new ArrayList<>();
        long remainingBytes = LogResponse.MAX_BYTES;
        for (Path file : filesNewestFirst()) {
            lines.addAll(0, OutputFile.readTail(file, remainingBytes));
            remainingBytes -= Files.size(file);
            if (remainingBytes <= 0 || lines.size() >= maxLines) {
                break;
            }
        }
        return new LogResponse(lines.subList(Math.max(0, lines.size() - maxLines), lines.size()), warning());
    }

    /** The output is newer than the collector's files if the collector is off, or the server failed before its start. */
    private List<Path> filesNewestFirst() throws IOException {
        List<Path> outputs = Stream.of(output, new OutputFile(output).rotatedFile())
                .filter(file -> Files.exists(file, NOFOLLOW_LINKS))
                .toList();
        List<LogFile> collected = collectorFiles();
        if (collected.isEmpty()) {
            return outputs;
        }
        LogFile newest = collected.getFirst();
        // With several destinations, each has the same messages.
        Stream<Path> sameFormat = collected.stream()
                .map(LogFile::path)
                .filter(file -> extensionOf(file).equals(extensionOf(newest.path())));
        boolean outputIsNewer = !outputs.isEmpty()
                && Files.getLastModifiedTime(outputs.getFirst(), NOFOLLOW_LINKS).compareTo(newest.modified()) > 0;
        return outputIsNewer
                ? Stream.concat(outputs.stream(), sameFormat).toList()
                : Stream.concat(sameFormat, outputs.stream()).toList();
    }

    /** Returns them newest first. Each start begins a new file, so the cause of a crash can be in an earlier one. */
    private List<LogFile> collectorFiles() throws IOException {
        if (!Files.isDirectory(collectorDirectory, NOFOLLOW_LINKS)) {
            return List.of();
        }
        List<LogFile> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(collectorDirectory, this::isCollectorFile)) {
            for (Path file : entries) {
                files.add(new LogFile(file, Files.getLastModifiedTime(file, NOFOLLOW_LINKS)));
            }
        }
        files.sort(Comparator.comparing(LogFile::modified)
                .thenComparing(LogFile::path)
                .reversed());
        return List.copyOf(files);
    }

    private boolean isCollectorFile(Path file) {
        return collectorDirectory.equals(file.getParent())
                && EXTENSIONS.contains(extensionOf(file))
                && Files.isDirectory(collectorDirectory, NOFOLLOW_LINKS)
                && Files.isRegularFile(file, NOFOLLOW_LINKS);
    }

    /** The collector lists its open files in {@code current_logfiles}, in lines such as {@code stderr log/a.log}. */
    private Optional<String> warning() throws IOException {
        Path list = data.resolve("current_logfiles");
        if (!Files.isRegularFile(list, NOFOLLOW_LINKS)
                || OutputFile.readTail(list, LogResponse.MAX_BYTES).stream()
                        .map(line -> data.resolve(line.substring(line.indexOf(' ') + 1)))
                        .anyMatch(file -> isCollectorFile(file.normalize()))) {
            return Optional.empty();
        }
        return Optional.of("The latest messages are missing, because the agent reads only regular .log, .csv and .json"
                + " files in " + collectorDirectory + ", and PostgreSQL writes to another file. To use another"
                + " directory, set holdfast.agent.postgres.parameters.log_directory on the node.");
    }

    private static String extensionOf(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }
}
