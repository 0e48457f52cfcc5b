package dev.holdfast.quickstart.process;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.holdfast.quickstart.data.OwnerOnlyFile;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the running processes on disk. {@code processes.json} is for users and tests. A second file holds the start
 * times, with which a later launcher detects reused PIDs.
 */
public final class ProcessTable {

    private static final String PROCESSES_FILE = "processes.json";

    private static final JsonMapper JSON = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.ALWAYS))
            .build();

    private final Path processes;
    private final Path startTimes;

    ProcessTable(QuickstartDirectory data) {
        this.processes = data.file(PROCESSES_FILE);
        this.startTimes = data.file("process-start-times.json");
    }

    /**
     * Returns the PID of each running process by its name. Does not lock the data directory.
     *
     * @throws IOException if the directory has no readable {@code processes.json}
     */
    public static Map<String, Long> readPids(Path dataDirectory) throws IOException {
        return Stream.of(JSON.readValue(Files.readString(dataDirectory.resolve(PROCESSES_FILE)), ProcessEntry[].class))
                .collect(Collectors.toMap(ProcessEntry::name, ProcessEntry::pid));
    }

    /** Replaces both files, each atomically. */
    void write(List<RunningProcess> running) throws IOException {
        List<StartTimeEntry> times = running.stream()
                .map(each -> new StartTimeEntry(each.name(), each.pid(), each.startedAtMillis()))
                .toList();
        List<ProcessEntry> entries = running.stream()
                .map(each -> new ProcessEntry(each.name(), each.pid(), each.port()))
                .toList();
        OwnerOnlyFile.write(startTimes, JSON.writeValueAsString(times));
        OwnerOnlyFile.write(
                processes, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(entries) + System.lineSeparator());
    }

    /** Returns the entries of the previous launcher, which are empty after a clean shutdown. */
    List<StartTimeEntry> readPrevious() throws IOException {
        return Files.exists(startTimes)
                ? List.of(JSON.readValue(Files.readString(startTimes), StartTimeEntry[].class))
                : List.of();
    }

    /** A running process. */
    record RunningProcess(String name, long pid, int port, long startedAtMillis) {}

    /** An entry of {@code processes.json}. */
    record ProcessEntry(String name, long pid, int port) {}

    /** A process and the start time that the operating system reports, in Unix milliseconds; 0 if unknown. */
    record StartTimeEntry(String name, long pid, long startedAtMillis) {}
}
