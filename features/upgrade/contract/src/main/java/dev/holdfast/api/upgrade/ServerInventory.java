package dev.holdfast.api.upgrade;

import static java.util.Objects.requireNonNullElse;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a primary has and offers, as the source or the target of an upgrade.
 *
 * @param databases all except {@code template0} and {@code template1}
 * @param roles all except the predefined ones, the agent's superuser and Holdfast's own
 * @param parameters the values in the configuration files, by name, without those that are specific to a node
 * @param knownParameters the lowercase names of all parameters of this version
 * @param availableExtensions the default version of each extension that can be created
 * @param missingPrograms the programs that a target needs and that are not installed
 * @param obstacles what prevents the use of the server as a source
 * @param warnings what may need attention if the server is a source
 * @param probedExtensions the columns that each of the requested extensions has, if it could be created
 * @param port the port on which the server listens
 * @param builtIns the parameters and the columns of system views that this version has, such as {@code parameter
 *     work_mem}. Agents of version 0.1 report none
 * @param usedBuiltIns those of them that views, functions and the settings of roles use, each with these objects
 */
@RecordBuilder
public record ServerInventory(
        int majorVersion,
        List<Database> databases,
        Set<String> roles,
        Map<String, Parameter> parameters,
        Set<String> knownParameters,
        Map<String, String> availableExtensions,
        List<String> missingPrograms,
        Capacity capacity,
        List<UpgradeObstacle> obstacles,
        List<String> warnings,
        Map<String, List<String>> probedExtensions,
        Optional<Integer> port,
        Set<String> builtIns,
        Map<String, Set<String>> usedBuiltIns)
        implements ServerInventoryBuilder.With {

    public ServerInventory {
        probedExtensions = requireNonNullElse(probedExtensions, Map.of());
        builtIns = requireNonNullElse(builtIns, Set.of());
        usedBuiltIns = requireNonNullElse(usedBuiltIns, Map.of());
    }

    /**
     * A database of the server.
     *
     * @param locale the encoding and the locale, as options of {@code CREATE DATABASE}
     * @param empty whether it has no schema, relation, function or type except those of extensions
     */
    public record Database(String name, String locale, long bytes, boolean empty, List<Extension> extensions) {}

    /**
     * An extension that is installed in a database.
     *
     * @param columns the columns of its tables with their types, in order. Agents of version 0.1 report none
     */
    public record Extension(String name, String version, boolean hasTables, List<String> columns) {

        public Extension {
            columns = requireNonNullElse(columns, List.of());
        }
    }

    /**
     * A value in a configuration file.
     *
     * @param declared whether a declaration, the agent's settings or {@code ALTER SYSTEM} set it
     */
    public record Parameter(String value, boolean declared) {}

    /**
     * The resources that are available for logical replication.
     *
     * @param logicalWal whether {@code wal_level} is {@code logical}
     * @param freeBytes on the file system of the data directory
     */
    public record Capacity(boolean logicalWal, int freeSlots, int freeWalSenders, int workers, long freeBytes) {}
}
