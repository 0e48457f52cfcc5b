package dev.holdfast.agent.postgres.config;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds and removes entries in {@code postgresql.auto.conf} that override the settings on which failover depends. They
 * come from {@code ALTER SYSTEM}, {@code pg_basebackup -R} and restore tools. The file is edited directly, because the
 * server may be stopped.
 */
public final class SettingOverrides {

    public static final String FILE = "postgresql.auto.conf";

    public static final String SYNCHRONOUS_STANDBY_NAMES = "synchronous_standby_names";

    private static final String RESTORE_COMMAND = "restore_command";

    private static final Set<String> PROTECTED = Set.of(
            "hot_standby",
            "primary_conninfo",
            "primary_slot_name",
            "recovery_target_timeline",
            "restart_after_crash",
            RESTORE_COMMAND,
            SYNCHRONOUS_STANDBY_NAMES,
            "wal_log_hints");

    /** Left behind by point-in-time recovery, these make the node pause, stop or promote itself when it is a standby again. */
    private static final Set<String> RECOVERY_TARGETS = Set.of(
            "recovery_target",
            "recovery_target_lsn",
            "recovery_target_name",
            "recovery_target_time",
            "recovery_target_xid");

    private final DataDirectory data;

    public SettingOverrides(DataDirectory data) {
        this.data = data;
    }

    /**
     * Returns the names of the overridden settings. Values are left out, because they can contain passwords.
     *
     * @throws PostgresException if {@code postgresql.auto.conf} or the file with the managed settings exists but cannot
     *     be read
     */
    public List<String> find() throws PostgresException {
        try {
            Set<String> managed = managedNames();
            return readLines(data.path().resolve(FILE)).stream()
                    .map(SettingOverrides::parseSettingName)
                    .filter(managed::contains)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw new PostgresException("Cannot read the configuration of " + data.path() + ": " + e, e);
        }
    }

    /**
     * Removes the entries for these settings. A running server needs a reload afterward.
     *
     * @throws PostgresException if {@code postgresql.auto.conf} is missing, or cannot be read or replaced
     */
    public void remove(List<String> names) throws PostgresException {
        Path file = data.path().resolve(FILE);
        try {
            String remaining = readLines(file).stream()
                    .filter(line -> !names.contains(parseSettingName(line)))
                    .map(line -> line + "\n")
                    .collect(Collectors.joining());
            DurableFile.replaceContent(file, remaining.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new PostgresException("Cannot remove " + names + " from " + file + ": " + e, e);
        }
    }

    /**
     * Removes what an earlier recovery, or the tool that restored the files, has set. The file must exist.
     *
     * @throws PostgresException if {@code postgresql.auto.conf} is missing, or cannot be read or replaced
     */
    public void removeRecoverySettings() throws PostgresException {
        List<String> names = new ArrayList<>(RECOVERY_TARGETS);
        names.addAll(
                List.of(RESTORE_COMMAND, "recovery_target_action", "recovery_target_timeline", "primary_conninfo"));
        remove(names);
    }

    /** A setting is the user's until the agent has written it, as in a server that is being adopted. */
    private Set<String> managedNames() throws IOException {
        Set<String> managed = readLines(data.managedSettingsFile()).stream()
                .map(SettingOverrides::parseSettingName)
                .filter(PROTECTED::contains)
                // A restored backup needs the archive to become consistent.
                .filter(name -> !(name.equals(RESTORE_COMMAND) && data.hasBackupLabel()))
                .collect(Collectors.toCollection(HashSet::new));
        if (!managed.isEmpty()) {
            managed.addAll(RECOVERY_TARGETS);
        }
        return managed;
    }

    /** Maps each byte to one character, which preserves values in any encoding. */
    private static List<String> readLines(Path file) throws IOException {
        return FileTree.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
    }

    /** Names are case-insensitive, and the equals sign is optional. */
    private static String parseSettingName(String line) {
        return line.strip().split("[\\s=']", 2)[0].toLowerCase(Locale.ROOT);
    }
}
