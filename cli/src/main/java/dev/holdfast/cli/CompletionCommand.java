package dev.holdfast.cli;

import dev.holdfast.cli.output.Terminal;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Prints the shell completion script. */
@Command(
        name = CompletionCommand.NAME,
        description = "Print a completion script for bash and zsh. Load it with `source <(holdfast completion)`.")
final class CompletionCommand implements Runnable {

    static final String NAME = "completion";

    private final CommandLine root;
    private final Terminal terminal;

    CompletionCommand(CommandLine root, Terminal terminal) {
        this.root = root;
        this.terminal = terminal;
    }

    @Override
    public void run() {
        terminal.print(AutoComplete.bash(root.getCommandName(), root));
    }
}
