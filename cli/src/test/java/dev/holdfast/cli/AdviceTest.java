package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.output.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks the advice in the source code of the services, whose messages the command line prints unchanged. */
class AdviceTest {

    private static final String SKIPPED_DIRECTORIES = "\\.\\w.*|cli|quickstart-launcher|target|test|testing";

    /** A comment, a text block (which describes an API operation), a character, or a string. */
    private static final Pattern TOKEN = Pattern.compile(
            "//[^\n]*+|/\\*.*?\\*/|\"\"\".*?\"\"\"|'(?:[^'\\\\]|\\\\.)'|\"(?:[^\"\\\\]++|\\\\.)*+\"", Pattern.DOTALL);

    private static final Pattern REST_PATH = Pattern.compile("\\b(GET|POST|PUT|PATCH|DELETE) [/…]| /api/v1");

    private static final Pattern COMMAND = Pattern.compile("`holdfast ([^`]+)`");

    /** A concatenated expression or a placeholder. */
    private static final Pattern VALUE = Pattern.compile("\"\\s*\\+[^\"]*\\+\\s*\"|%(\\d\\$)?s|\\{id}");

    private static final List<String> sources = new ArrayList<>();

    @RegisterExtension
    final TestRun cli = new TestRun();

    @BeforeAll
    static void readSources() throws IOException {
        Files.walkFileTree(Path.of(".."), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.getFileName().toString().matches(SKIPPED_DIRECTORIES)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                // Scope lists the requests that each scope allows.
                if (file.toString().endsWith(".java") && !file.endsWith("Scope.java")) {
                    sources.add(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Test
    void messagesNameNoRestPath() {
        assertThat(sources.stream()
                        .flatMap(source -> TOKEN.matcher(source).results())
                        .map(MatchResult::group)
                        .filter(token -> token.startsWith("\"") && !token.startsWith("\"\"\"")))
                .hasSizeGreaterThan(1000)
                .filteredOn(REST_PATH.asPredicate())
                .as("messages that must advise a holdfast command or a runbook instead")
                .isEmpty();
    }

    @Test
    void advisedCommandsAreValid() {
        PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        assertThat(sources.stream()
                        .flatMap(source -> COMMAND.matcher(source).results())
                        .map(command ->
                                VALUE.matcher(command.group(1)).replaceAll("x").split(" ")))
                .hasSizeGreaterThan(20)
                .allSatisfy(arguments -> Holdfast.commandLine(
                                cli.environment(new Terminal(discarded, discarded)), arguments)
                        .parseArgs(arguments));
    }
}
