package dev.holdfast.agent.process;

import dev.holdfast.agent.disk.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/**
 * Selects the user for child processes if the agent is root, because PostgreSQL does not run as root. This is the
 * configured user, or otherwise the owner of the working directory or, if that does not exist yet, of its parent. If
 * that owner is also root, processes run unmapped in a user namespace. The user is determined on each call, because the
 * directory may be created while the agent runs.
 */
public final class UnprivilegedUser {

    private static final int ROOT = 0;

    /**
     * A script whose arguments are the user and the command. The command gets all groups of the user, because TLS keys
     * may be readable by only one of them. {@code setpriv} looks up the supplementary groups, but not the primary
     * group. libpq falls back to an unencrypted connection if it cannot read {@code $HOME/.postgresql}, so the command
     * gets the user's home directory.
     */
    private static final String WITH_GROUPS =
            "export USER=\"$0\" LOGNAME=\"$0\" HOME=\"$(getent passwd \"$0\" | cut -d: -f6)\"; "
                    + "exec setpriv --reuid=\"$0\" --regid=\"$(id -g \"$0\")\" --init-groups -- \"$@\"";

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path directory;
    private final Optional<String> runAs;

    /** An empty {@code runAs} selects the owner of the directory. */
    public UnprivilegedUser(Path directory, Optional<String> runAs) {
        this.directory = directory;
        this.runAs = runAs;
    }

    /**
     * Returns whether the agent runs with user ID 0.
     *
     * @throws IOException if the owner of {@code /proc/self} cannot be read, as on a system other than Linux
     */
    public static boolean isAgentRoot() throws IOException {
        return ownerUid(Path.of("/proc/self").toRealPath()) == ROOT;
    }

    /**
     * Returns a command prefix that switches the user and then executes the command with the same PID.
     *
     * @throws IOException if the agent's own user cannot be read, or the owner of the directory or its parent is needed
     *     and cannot be read
     */
    public List<String> commandPrefix() throws IOException {
        if (!isAgentRoot()) {
            return List.of();
        }
        if (runAs.isPresent()) {
            return withGroups(runAs.get());
        }
        Path reference = ownerReference();
        int uid = ownerUid(reference);
        if (uid == ROOT) {
            return List.of("unshare", "--user", "--");
        }
        String name = Files.getOwner(reference).getName();
        // In a container, the owner may be a numeric ID without a name or groups.
        return name.equals(Integer.toString(uid))
                ? List.of(
                        "env",
                        "HOME=" + reference,
                        "setpriv",
                        "--reuid=" + uid,
                        "--regid=" + Files.getAttribute(reference, "unix:gid"),
                        "--clear-groups",
                        "--")
                : withGroups(name);
    }

    /**
     * Creates an empty directory that belongs to the user.
     *
     * @throws IOException if the path exists, its parent is missing or not writable, or the owner is unknown or cannot
     *     be set. In the last case, the directory remains
     */
    public void createDirectory(Path path) throws IOException {
        Files.createDirectory(path, OWNER_ONLY);
        if (runAs.isPresent() && ownerUid(path) == ROOT) {
            Files.setOwner(
                    path, path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(runAs.get()));
        } else {
            DurableFile.copyOwner(ownerReference(), path);
        }
    }

    private static List<String> withGroups(String user) {
        return List.of("sh", "-c", WITH_GROUPS, user);
    }

    /** Returns the path that determines the owner: the directory, or its parent if it does not exist. */
    private Path ownerReference() {
        Path parent = directory.getParent();
        return Files.isDirectory(directory) || parent == null ? directory : parent;
    }

    private static int ownerUid(Path path) throws IOException {
        return Files.getAttribute(path, "unix:uid") instanceof Integer uid ? uid : ROOT;
    }
}
