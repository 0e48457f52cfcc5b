package dev.holdfast.cli;

import dev.holdfast.cli.action.ApproveCommand;
import dev.holdfast.cli.action.BackupCommand;
import dev.holdfast.cli.action.CancelCommand;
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
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
     * would take most of the startup time. Without such a name it has all of them, as help and completion require.
     */
    static CommandLine commandLine(Environment environment, String... arguments) {
        Holdfast holdfast = new Holdfast(new Session(environment));
        CommandLine root = new CommandLine(holdfast);
        Terminal terminal = environment.terminal();
        List<String> words = List.of(arguments);
        List<Object> commands = holdfast.commands();
        List<Object> named = commands.stream()
                .filter(command -> words.contains(nameOf(command)))
                .toList();
        (named.isEmpty() ? commands : named).forEach(root::addSubcommand);
        addBelow(root, RolloutCommand.NAME, () -> RolloutCommand.subcommands(holdfast.session));
        addBelow(root, TokenCommand.NAME, () -> TokenCommand.subcommands(holdfast.session));
        root.addSubcommand(new CompletionCommand(root, terminal));
        return root.registerConverter(Duration.class, Converters::parseDuration)
                .registerConverter(Instant.class, Converters::parseTime)
                .registerConverter(ResourceKind.class, ResourceKind::parse)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setUsageHelpWidth(HELP_WIDTH)
                .setUsageHelpLongOptionsMaxWidth(HELP_WIDTH / 4)
                .setOut(terminal.out())
                .setParameterExceptionHandler((error, _) -> reportUsage(terminal, error))
                .setExecutionExceptionHandler((error, _, _) -> reportFailure(terminal, error));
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

    private List<Object> commands() {
        return List.of(
                new StatusCommand(session),
                new DoctorCommand(session),
                new PostmortemCommand(session),
                new StoreCommand(session),
                new GetCommand(session),
                new DescribeCommand(session),
                new EventsCommand(session),
                new ApplyCommand(session),
                new DiffCommand(session),
                new DeleteCommand(session),
                new SwitchoverCommand(session),
                new FailoverCommand(session),
                new PauseCommand(session),
                new ResumeCommand(session),
                new DeployCommand(session),
                new RolloutCommand(),
                new DrainCommand(session),
                new MaintenanceCommand(session),
                new EnableCommand(session),
                new RestartCommand(session),
                new EvacuateCommand(session),
                new FailbackCommand(session),
                new BackupCommand(session),
                new SnapshotCommand(session),
                new VerifyCommand(session),
                new RestoreCommand(session),
                new UpgradeCommand(session),
                new DrillCommand(session),
                new ExecuteCommand(session),
                new RunbookCommand(session),
                new AcknowledgeCommand(session),
                new SilenceCommand(session),
                new TestReceiverCommand(session),
                new WaitCommand(session),
                new ApproveCommand(session),
                new DiscardCommand(session),
                new CancelCommand(session),
                new TokenCommand(),
                new LoginCommand(session),
                new LogoutCommand(session),
                new VersionCommand(session));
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

    private static int reportFailure(Terminal terminal, Exception error) {
        if (error instanceof CommandException expected) {
            terminal.note("error: " + expected.getMessage());
            return expected.exitCode().value();
        }
        StringWriter trace = new StringWriter();
        error.printStackTrace(new PrintWriter(trace));
        terminal.note("internal error: " + trace);
        return ExitCode.INTERNAL.value();
    }
}
