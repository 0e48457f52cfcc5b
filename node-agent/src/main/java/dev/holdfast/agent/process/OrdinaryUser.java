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
 * An agent that is root runs nothing else as root; PostgreSQL would refuse it. Programs run as the user that is set, else as the
 * owner of the folder that they work in, or in which that is to be; and where that is root too, in a user namespace, in which they
 * are nobody in particular. Told anew each time, for the folder may be put there while the agent runs.
 */
public final class OrdinaryUser {

    private static final int ROOT = 0;

    /**
     * Takes the user and then the command, which gets all groups of the user: keys for TLS may be for one of them only.
     * {@code setpriv} finds out about the others, but not which one is the user's own. libpq falls back to an unencrypted
     * connection if it cannot read {@code $HOME/.postgresql}, so the command gets the user's home directory.
     */
    private static final String WITH_GROUPS =
            "export USER=\"$0\" LOGNAME=\"$0\" HOME=\"$(getent passwd \"$0\" | cut -d: -f6)\"; "
                    + "exec setpriv --reuid=\"$0\" --regid=\"$(id -g \"$0\")\" --init-groups -- \"$@\"";

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path folder;
    private final Optional<String> runAs;

    /** @param runAs empty for the owner of the folder */
    public OrdinaryUser(Path folder, Optional<String> runAs) {
        this.folder = folder;
        this.runAs = runAs;
    }

    /** Whether the agent is root. */
    public static boolean isNeeded() throws IOException {
        return uid(Path.of("/proc/self").toRealPath()) == ROOT;
    }

    /** What to put before a command; it replaces itself by the command, so that the process id stays. */
    public List<String> prefix() throws IOException {
        if (!isNeeded()) {
            return List.of();
        }
        if (runAs.isPresent()) {
            return withGroups(runAs.get());
        }
        Path owned = owned();
        int uid = uid(owned);
        if (uid == ROOT) {
            return List.of("unshare", "--user", "--");
        }
        String name = Files.getOwner(owned).getName();
        // In a container the owner may be a mere number, which is in no groups.
        return name.equals(Integer.toString(uid))
                ? List.of(
                        "env",
                        "HOME=" + owned,
                        "setpriv",
                        "--reuid=" + uid,
                        "--regid=" + Files.getAttribute(owned, "unix:gid"),
                        "--clear-groups",
                        "--")
                : withGroups(name);
    }

    /** Makes an empty folder that belongs to it. */
    public void makeFolder(Path made) throws IOException {
        Files.createDirectory(made, OWNER_ONLY);
        if (runAs.isPresent() && uid(made) == ROOT) {
            Files.setOwner(
                    made, made.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(runAs.get()));
        } else {
            DurableFile.giveToOwnerOf(owned(), made);
        }
    }

    private static List<String> withGroups(String user) {
        return List.of("sh", "-c", WITH_GROUPS, user);
    }

    /** The owner of this is the owner of the folder. */
    private Path owned() {
        Path parent = folder.getParent();
        return Files.isDirectory(folder) || parent == null ? folder : parent;
    }

    private static int uid(Path path) throws IOException {
        return Files.getAttribute(path, "unix:uid") instanceof Integer uid ? uid : ROOT;
    }
}
