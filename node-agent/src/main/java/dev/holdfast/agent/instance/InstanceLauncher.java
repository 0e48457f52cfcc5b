package dev.holdfast.agent.instance;

import dev.holdfast.agent.process.SystemdScope;
import dev.holdfast.agent.process.UnprivilegedUser;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.model.id.NodeId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Starts the processes of instances, which outlive the agent. */
public final class InstanceLauncher {

    /**
     * Executes the command after reading one line, so that no instance runs before its PID is persisted. If the agent
     * is killed first, the read fails and the shell exits.
     */
    private static final String EXEC_AFTER_INPUT = "read -r line && exec \"$@\" </dev/null";

    private static final Set<String> INHERITED_VARIABLES = Set.of("PATH", "LANG");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(artifact|port|node|region)}");

    private static final FileAttribute<?> OWNER_ONLY_FILE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final FileAttribute<?> OWNER_ONLY_DIRECTORY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Optional<String> runAs;
    private final Optional<UserPrincipal> owner;

    /**
     * If the agent is root, instances run as {@code runAs}, or in a user namespace if that is empty.
     *
     * @throws IOException if the agent's own user cannot be read from {@code /proc}, or the user database cannot be
     *     queried
     * @throws IllegalArgumentException if the agent is root and {@code runAs} names no existing user
     */
    public InstanceLauncher(Optional<String> runAs) throws IOException {
        this.runAs = runAs;
        this.owner = UnprivilegedUser.isAgentRoot() && runAs.isPresent()
                ? Optional.of(lookUpUser(runAs.get()))
                : Optional.empty();
    }

    private static UserPrincipal lookUpUser(String name) throws IOException {
        try {
            return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name);
        } catch (UserPrincipalNotFoundException e) {
            throw new IllegalArgumentException(
                    "holdfast.agent.run-as must name an existing user (got " + name + ")", e);
        }
    }

    /** Starts a process in a new session. It runs the command after one line of input, and exits if none arrives. */
    Process startSuspended(InstanceDirectory directory, InstanceSpec spec, Path artifact) throws IOException {
        requireFreePort(spec.port());
        createFiles(directory);
        String id = directory.id().value();
        List<String> command = new ArrayList<>(SystemdScope.commandPrefix(id, spec.cpu(), spec.memory()));
        command.addAll(List.of("setsid", "sh", "-c", EXEC_AFTER_INPUT, id));
        command.addAll(new UnprivilegedUser(directory.homeDirectory(), runAs).commandPrefix());
        command.addAll(commandLine(spec, directory.id(), artifact));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.homeDirectory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(directory.outputFile().toFile()));
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(INHERITED_VARIABLES);
        environment.put("HOME", directory.homeDirectory().toString());
        spec.environment().forEach((name, value) -> environment.put(name, value.reveal()));
        environment.put("PORT", Integer.toString(spec.port()));
        return builder.start();
    }

    /** Detects a port conflict before the instance does. The socket is only bound, so clients cannot connect. */
    private static void requireFreePort(int port) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port));
        } catch (IOException e) {
            throw new IOException("cannot bind port " + port + ": " + e.getMessage(), e);
        }
    }

    private void createFiles(InstanceDirectory directory) throws IOException {
        if (Files.notExists(directory.outputFile())) {
            Files.createFile(directory.outputFile(), OWNER_ONLY_FILE);
        }
        Files.createDirectories(directory.homeDirectory(), OWNER_ONLY_DIRECTORY);
        if (owner.isPresent()) {
            Files.setOwner(directory.outputFile(), owner.get());
            Files.setOwner(directory.homeDirectory(), owner.get());
        }
    }

    static List<String> commandLine(InstanceSpec spec, NodeId id, Path artifact) {
        Map<String, String> values = Map.of(
                "artifact", artifact.toString(),
                "port", Integer.toString(spec.port()),
                "node", id.value(),
                "region", spec.region().value());
        return spec.command().stream()
                .map(argument -> PLACEHOLDER
                        .matcher(argument)
                        .replaceAll(
                                found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group()))))
                .toList();
    }
}
