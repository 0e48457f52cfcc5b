package dev.holdfast.cli.api;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/** A quickstart on this machine, known by the files in its data directory. */
public record LocalQuickstart(Path directory) {

    /** Written by the quickstart when it is ready, and deleted when it stops. */
    private static final String URL_FILE = "control-url";

    /**
     * Returns the running quickstarts that use a default data directory, sorted by directory.
     *
     * @param home the root of the repository
     */
    public static List<LocalQuickstart> findRunning(Path home) {
        return Stream.of(".holdfast", ".holdfast-regions-1", ".holdfast-regions-2")
                .flatMap(name -> Stream.of(name, name + "-ha-store"))
                .map(name -> new LocalQuickstart(home.resolve(name)))
                .filter(LocalQuickstart::isRunning)
                .toList();
    }

    /** A killed quickstart leaves its files behind, so this also looks for the process that locked the directory. */
    public boolean isRunning() {
        if (!Files.isReadable(directory.resolve(URL_FILE))) {
            return false;
        }
        String pid = read("lock");
        return pid.matches("\\d{1,18}") && ProcessHandle.of(Long.parseLong(pid)).isPresent();
    }

    public String server() {
        return read(URL_FILE);
    }

    public String adminToken() {
        try {
            return Json.text(Json.parse(read("secrets.json")), "admin");
        } catch (JacksonException e) {
            throw new CommandException(ExitCode.USAGE, directory.resolve("secrets.json") + " is not valid JSON", e);
        }
    }

    private String read(String name) {
        try {
            return Files.readString(directory.resolve(name)).strip();
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "cannot read the quickstart's files: " + e, e);
        }
    }
}
