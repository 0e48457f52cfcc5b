package dev.holdfast.cli.alert;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import dev.holdfast.cli.output.Json;
import dev.holdfast.cli.resource.ResourceKind;
import dev.holdfast.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Sends a test notification. */
@Command(name = "test-receiver", description = "Send a test notification to a receiver of alerts.")
public final class TestReceiverCommand implements Runnable {

    @Parameters(paramLabel = "RECEIVER", description = "Name of the receiver.")
    private String receiver = "";

    private final Session session;

    public TestReceiverCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        JsonNode result = session.api().post(ResourceKind.RECEIVER.path(receiver, "test"), Json.object(), false);
        if (!Json.text(result, "state").equals("DELIVERED")) {
            throw new CommandException(
                    ExitCode.FAILED, "receiver " + receiver + " failed: " + Json.text(result, "error"));
        }
        session.terminal().print("receiver/" + receiver + " accepted the notification");
    }
}
