package dev.holdfast.cli;

import dev.holdfast.cli.action.ApproveCommand;
import dev.holdfast.cli.action.BackupCommand;
import dev.holdfast.cli.action.CancelCommand;
import dev.holdfast.cli.action.DegradeCommand;
import dev.holdfast.cli.action.DiscardCommand;
import dev.holdfast.cli.action.DrainCommand;
import dev.holdfast.cli.action.DrillCommand;
import dev.holdfast.cli.action.EnableCommand;
import dev.holdfast.cli.action.EvacuateCommand;
import dev.holdfast.cli.action.ExecuteCommand;
import dev.holdfast.cli.action.FailbackCommand;
import dev.holdfast.cli.action.FailoverCommand;
import dev.holdfast.cli.action.MaintenanceCommand;
import dev.holdfast.cli.action.PauseCommand;
import dev.holdfast.cli.action.RestartCommand;
import dev.holdfast.cli.action.RestoreCommand;
import dev.holdfast.cli.action.ResumeCommand;
import dev.holdfast.cli.action.SnapshotCommand;
import dev.holdfast.cli.action.SwitchoverCommand;
import dev.holdfast.cli.action.UnblockCommand;
import dev.holdfast.cli.action.UpgradeCommand;
import dev.holdfast.cli.action.VerifyCommand;
import dev.holdfast.cli.action.WaitCommand;
import dev.holdfast.cli.alert.AcknowledgeCommand;
import dev.holdfast.cli.alert.SilenceCommand;
import dev.holdfast.cli.alert.TestReceiverCommand;
import dev.holdfast.cli.deployment.DeployCommand;
import dev.holdfast.cli.deployment.RolloutCommand;
import dev.holdfast.cli.event.EventsCommand;
import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.manifest.ApplyCommand;
import dev.holdfast.cli.manifest.DiffCommand;
import dev.holdfast.cli.output.Terminal;
import dev.holdfast.cli.resource.DeleteCommand;
import dev.holdfast.cli.resource.DescribeCommand;
import dev.holdfast.cli.resource.GetCommand;
import dev.holdfast.cli.resource.LogsCommand;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.resource.RunbookCommand;
import dev.holdfast.cli.session.Converters;
import dev.holdfast.cli.session.Environment;
import dev.holdfast.cli.session.LoginCommand;
import dev.holdfast.cli.session.LogoutCommand;
import dev.holdfast.cli.session.Session;
import dev.holdfast.cli.status.DoctorCommand;
import dev.holdfast.cli.status.PostmortemCommand;
import dev.holdfast.cli.status.StatusCommand;
import dev.holdfast.cli.status.StoreCommand;
import dev.holdfast.cli.status.VersionCommand;
import dev.holdfast.cli.token.TokenCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point, and the options that apply to every command. */
@Command(
        name = "holdfast",
        description = "Operates Holdfast through its REST API.",
        synopsisSubcommandLabel = "COMMAND",
        footer = "%nRun `holdfast COMMAND --help` for the options of a command.")
public final class Holdfast {

    /** The commands for one kind of task. */
    record Group(String title, List<Object> commands) {

        List<String> names() {
            return commands.stream().map(Holdfast::nameOf).toList();
        }
    }

    private static final int HELP_WIDTH = 110;

    @Mixin
    private final Session session;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    boolean help;

    private Holdfast(Session session) {
        this.session = session;
    }

    public static void main(String[] arguments) {
        Terminal terminal = new Terminal(
                new PrintWriter(System.out, false, StandardCharsets.UTF_8),
                new PrintWriter(System.err, false, StandardCharsets.UTF_8));
        System.exit(run(Environment.ofProcess(terminal, System.getenv()), arguments));
    }

    /** Runs one command, and returns its exit code. */
    public static int run(Environment environment, String... arguments) {
        Terminal terminal = environment.terminal();
        // Checked before parsing, because picocli's error message would repeat the token.
        if (Stream.of(arguments).anyMatch(argument -> argument.equals("--token") || argument.startsWith("--token="))) {
            terminal.note("error: other users can read arguments; set HOLDFAST_TOKEN or use --token-file");
            return ExitCode.USAGE.value();
        }
        if (List.of(arguments).equals(List.of("--version"))) {
            return run(environment, "version", "--client");
        }
        return commandLine(environment, arguments).execute(arguments.length == 0 ? new String[] {"--help"} : arguments);
    }

    /**
     * Creates the parser. It has only the commands that the arguments name, because picocli's inspection of all commands
     * would take most of the startup time. For help and completion, it has all of them.
     */
    static CommandLine commandLine(Environment environment, String... arguments) {
        Holdfast holdfast = new Holdfast(new Session(environment));
        CommandLine root = new CommandLine(holdfast);
        Terminal terminal = environment.terminal();
        List<String> words = List.of(arguments);
        List<Group> groups = holdfast.groups(root);
        List<Object> commands =
                groups.stream().flatMap(group -> group.commands().stream()).toList();
        List<Object> named = commands.stream()
                .filter(command -> words.contains(nameOf(command)))
                .toList();
        (named.isEmpty() || words.contains(CompletionCommand.NAME) ? commands : named).forEach(root::addSubcommand);
        addBelow(root, RolloutCommand.NAME, () -> RolloutCommand.subcommands(holdfast.session));
        addBelow(root, TokenCommand.NAME, () -> TokenCommand.subcommands(holdfast.session));
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> listCommands(help, groups));
        return root.registerConverter(Duration.class, Converters::parseDuration)
                .registerConverter(Instant.class, Converters::parseTime)
                .registerConverter(ResourceKind.class, ResourceKind::parse)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setUsageHelpWidth(HELP_WIDTH)
                .setUsageHelpLongOptionsMaxWidth(HELP_WIDTH / 4)
                .setOut(terminal.out())
                .setParameterExceptionHandler((error, _) -> reportUsage(terminal, error))
                .setExecutionExceptionHandler((error, command, _) -> reportFailure(terminal, command, error));
    }

    private static void addBelow(CommandLine root, String name, Supplier<List<Object>> subcommands) {
        CommandLine parent = root.getSubcommands().get(name);
        if (parent != null) {
            subcommands.get().forEach(parent::addSubcommand);
        }
    }

    private static String nameOf(Object command) {
        return Objects.requireNonNull(command.getClass().getAnnotation(Command.class))
                .name();
    }

    /** Returns all commands, in the order of the help and the command reference. */
    List<Group> groups(CommandLine root) {
        return List.of(
                group(
                        "Inspect",
                        new StatusCommand(session),
                        new DoctorCommand(session),
                        new GetCommand(session),
                        new DescribeCommand(session),
                        new LogsCommand(session),
                        new EventsCommand(session),
                        new StoreCommand(session),
                        new PostmortemCommand(session)),
                group(
                        "Declare resources",
                        new ApplyCommand(session),
                        new DiffCommand(session),
                        new DeleteCommand(session)),
                group(
                        "Replace a primary",
                        new SwitchoverCommand(session),
                        new FailoverCommand(session),
                        new PauseCommand(session),
                        new ResumeCommand(session),
                        new UnblockCommand(session),
                        new DegradeCommand(session)),
                group(
                        "Maintain nodes and databases",
                        new DrainCommand(session),
                        new MaintenanceCommand(session),
                        new EnableCommand(session),
                        new RestartCommand(session),
                        new UpgradeCommand(session)),
                group(
                        "Back up and restore",
                        new BackupCommand(session),
                        new SnapshotCommand(session),
                        new VerifyCommand(session),
                        new RestoreCommand(session),
                        new DiscardCommand(session)),
                group("Deploy applications", new DeployCommand(session), new RolloutCommand()),
                group(
                        "Recover from a disaster",
                        new EvacuateCommand(session),
                        new FailbackCommand(session),
                        new DrillCommand(session),
                        new ExecuteCommand(session),
                        new RunbookCommand(session)),
                group(
                        "Handle alerts",
                        new AcknowledgeCommand(session),
                        new SilenceCommand(session),
                        new TestReceiverCommand(session)),
                group(
                        "Follow and control operations",
                        new WaitCommand(session),
                        new ApproveCommand(session),
                        new CancelCommand(session)),
                group(
                        "Access and setup",
                        new LoginCommand(session),
                        new LogoutCommand(session),
                        new TokenCommand(),
                        new VersionCommand(session),
                        new CompletionCommand(root, session.terminal())));
    }

    private static Group group(String title, Object... commands) {
        return new Group(title, List.of(commands));
    }

    private static String listCommands(Help help, List<Group> groups) {
        StringBuilder text = new StringBuilder();
        for (Group group : groups) {
            Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
            commands.keySet().retainAll(group.names());
            if (!commands.isEmpty()) {
                text.append(help.createHeading("%n%s:%n", group.title())).append(help.commandList(commands));
            }
        }
        return text.toString();
    }

    private static int reportUsage(Terminal terminal, ParameterException error) {
        // Only picocli's messages about argument groups have a prefix.
        terminal.note("error: " + String.valueOf(error.getMessage()).replaceFirst("^Error: ", ""));
        if (error instanceof UnmatchedArgumentException unmatched
                && !unmatched.getSuggestions().isEmpty()) {
            terminal.note("Did you mean " + unmatched.getSuggestions().getFirst() + "?");
        }
        terminal.note("See `" + error.getCommandLine().getCommandSpec().qualifiedName() + " --help`.");
        return ExitCode.USAGE.value();
    }

    private static int reportFailure(Terminal terminal, CommandLine command, Exception error) {
        if (error instanceof CommandException expected) {
            terminal.note("error: " + new OptionNames(command.getCommandSpec()).translate(expected.getMessage()));
            return expected.exitCode().value();
        }
        StringWriter trace = new StringWriter();
        error.printStackTrace(new PrintWriter(trace));
        terminal.note("internal error: " + trace);
        return ExitCode.INTERNAL.value();
    }
}
