package dev.holdfast.quickstart;

import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.database.DatabaseCluster;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.region.Layout;
import dev.holdfast.quickstart.sample.RestartHookServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The message of a quickstart that is ready. Its first line is for programs.
 *
 * @param home the root of the repository
 * @param data the data directory
 */
record ClosingMessage(Path home, Path data, Ports ports, Layout layout, Secrets secrets) {

    String text() throws IOException {
        String gateway = "http://127.0.0.1:" + ports.gateway();
        String control = "http://127.0.0.1:" + ports.gatewayControl();
        String token = secrets.get(Secrets.ADMIN);
        List<String> lines = new ArrayList<>();
        lines.add("ready: gateway=%s control=%s token=%s data=%s".formatted(gateway, control, token, data));
        lines.add("");
        // The token is in the URL fragment, which browsers do not send to the server.
        lines.add("Console:   " + control + "/#token=" + token);
        lines.add("API:       " + control + "/swagger-ui.html");
        lines.add("HTTP:      curl " + gateway + "/");
        if (layout.database()) {
            lines.add("Database:  PGPASSWORD=%1$s psql -h 127.0.0.1 -p %2$d -U %3$s -d %3$s"
                    .formatted(
                            secrets.get(Secrets.DATABASE_APPLICATION),
                            ports.databaseReadWrite(),
                            DatabaseCluster.APPLICATION));
        }
        lines.add("Logs:      " + data.resolve("logs"));
        lines.add("");
        lines.add("Try these in another terminal, in " + home + ":");
        (layout.isMultiRegion() ? multiRegionCommands() : singleRegionCommands())
                .forEach(command -> lines.add("    " + command));
        lines.add("Ctrl-C stops everything and keeps the data.");
        return String.join(System.lineSeparator(), lines);
    }

    private List<String> singleRegionCommands() {
        return List.of(
                holdfast("status") + "  # shows the nodes and their roles",
                holdfast("doctor") + "  # lists all current risks",
                "./quickstart demo" + directoryOption("--data-dir") + "  # kills an HTTP node"
                        + (layout.database() ? " and the primary, and restores a dropped table" : ""));
    }

    private List<String> multiRegionCommands() throws IOException {
        String region = layout.regionNames().getFirst();
        return List.of(
                holdfast("status"),
                holdfast("evacuate " + region + " --hold 5s --wait"),
                holdfast("failback " + region + " --wait"),
                callHook(region, "kill") + "  # kills all processes in " + region,
                callHook(region, "start"));
    }

    private String callHook(String region, String action) throws IOException {
        String token = secrets.get(Secrets.RESTART_HOOK);
        return "curl -s -X POST '" + RestartHookServer.regionUrl(ports.restartHook(), region, action, token) + "'";
    }

    private String holdfast(String arguments) {
        return "./holdfast" + directoryOption("--quickstart") + " " + arguments;
    }

    /** Commands find only the data directory of the default topology without an option. */
    private String directoryOption(String name) {
        return data.equals(home.resolve(Layout.DEFAULT_DIRECTORY)) ? "" : " " + name + " '" + data + "'";
    }
}
