package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Terminal;
import dev.holdfast.cli.resource.ResourceKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the command reference, and checks the command lines in the documentation. */
class CommandReferenceTest {

    private static final Path ROOT = Path.of("..");

    private static final String COMMAND = "./mvnw -pl cli test -Dholdfast.docs.write=true";

    private static final String MARKER = "<!-- The rest of this page is generated: " + COMMAND + " -->\n";

    /** A line of a code block, up to a comment, a pipe or a redirection. */
    private static final Pattern EXAMPLE = Pattern.compile("(?m)^(?:\\$ |#   )?(?:\\./)?holdfast ([^#|<>\\n]+)");

    private static final Pattern ARGUMENT = Pattern.compile("(['\"])(.*?)\\1|\\S+");

    @RegisterExtension
    final TestRun cli = new TestRun();

    private CommandLine commandLine() {
        PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        return Holdfast.commandLine(cli.environment(new Terminal(discarded, discarded)));
    }

    @Test
    void referenceIsUpToDate() throws IOException {
        Path file = ROOT.resolve("docs/reference/command-line.md");
        String current = Files.readString(file);
        assertThat(current).contains(MARKER);
        String page = current.substring(0, current.indexOf(MARKER)) + MARKER + generate();
        if (Boolean.getBoolean("holdfast.docs.write")) {
            Files.writeString(file, page);
        }
        assertThat(file).as("regenerate it with: %s", COMMAND).hasContent(page);
    }

    @Test
    void helpGroupsEveryCommandByTask() {
        String help = cli.run("--help").assertExit(ExitCode.OK).out();

        assertThat(help)
                .containsSubsequence("\nInspect:\n  status ", "\n  logs ", "\nBack up and restore:\n  backup ")
                .doesNotContain("Commands:");
        assertThat(commandLine().getSubcommands().keySet())
                .allSatisfy(name -> assertThat(help).containsOnlyOnce("\n  " + name + " "));
    }

    @Test
    void completionKnowsTheOtherCommands() {
        assertThat(cli.run("completion").assertExit(ExitCode.OK).out()).contains("switchover", "--allow-data-loss");
    }

    @Test
    void documentedCommandLinesAreValid() throws IOException {
        List<String> examples = new ArrayList<>();
        for (String start : List.of("README.md", "docs", "examples")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(start))) {
                for (Path file : files.filter(path -> path.toString().matches(".*\\.(md|yaml)"))
                        .toList()) {
                    EXAMPLE.matcher(Files.readString(file)).results().forEach(match -> examples.add(match.group(1)));
                }
            }
        }
        assertThat(examples)
                .hasSizeGreaterThan(20)
                .allSatisfy(example -> commandLine().parseArgs(split(example)));
    }

    private static String[] split(String arguments) {
        return ARGUMENT.matcher(arguments)
                .results()
                .map(match -> Objects.requireNonNullElse(match.group(2), match.group()))
                .toArray(String[]::new);
    }

    private String generate() {
        StringBuilder page = new StringBuilder("\n## Exit codes\n\n| Code | Meaning |\n|---|---|\n");
        for (ExitCode code : ExitCode.values()) {
            page.append("| %d | %s |\n".formatted(code.value(), code.description()));
        }
        page.append("\n## Resource kinds\n\n| Kind | `kind` in a manifest | Filters of `get` |\n|---|---|---|\n");
        for (ResourceKind kind : ResourceKind.values()) {
            page.append("| `%s` | %s | %s |\n"
                    .formatted(
                            kind.plural(),
                            kind.type() == ResourceKind.Type.DECLARED ? "`" + kind.manifestName() + "`" : "",
                            kind.filters().stream()
                                    .map(name -> "`--" + name + "`")
                                    .collect(Collectors.joining(", "))));
        }
        CommandLine root = commandLine();
        page.append("\n## Options of every command\n").append(arguments(root.getCommandSpec()));
        for (Holdfast.Group group : root.<Holdfast>getCommand().groups(root)) {
            page.append("\n## ").append(group.title()).append('\n');
            appendCommands(
                    group.names().stream().map(root.getSubcommands()::get).toList(), page);
        }
        return page.toString();
    }

    private static void appendCommands(Collection<CommandLine> commands, StringBuilder page) {
        commands.forEach(command -> {
            CommandSpec spec = command.getCommandSpec();
            String parameters = spec.positionalParameters().stream()
                    .map(parameter ->
                            parameter.required() ? " " + parameter.paramLabel() : " [" + parameter.paramLabel() + "]")
                    .collect(Collectors.joining());
            page.append("\n### `%s%s`\n\n%s\n"
                            .formatted(
                                    spec.qualifiedName(),
                                    parameters,
                                    escape(String.join(" ", spec.usageMessage().description()))))
                    .append(arguments(spec));
            appendCommands(command.getSubcommands().values(), page);
        });
    }

    private static String arguments(CommandSpec command) {
        String rows = Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
                .filter(argument -> !argument.inherited())
                .map(argument -> "| `%s` | %s%s |\n"
                        .formatted(
                                name(argument),
                                argument.isOption() && argument.required() && argument.group() == null
                                        ? "Required. "
                                        : "",
                                escape(String.join(" ", argument.description()))))
                .collect(Collectors.joining());
        return rows.isEmpty() ? "" : "\n| Argument | Description |\n|---|---|\n" + rows;
    }

    private static String name(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            String value = option.arity().max() == 0
                    ? ""
                    : " " + option.paramLabel() + (option.splitRegex().isEmpty() ? "" : ",...");
            return String.join(", ", option.names()) + value;
        }
        return argument.paramLabel();
    }

    private static String escape(String text) {
        return text.replace("*", "\\*");
    }
}
