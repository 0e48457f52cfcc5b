package dev.holdfast.api.upgrade;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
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
        List<String> warnings)
        implements ServerInventoryBuilder.With {

    /**
     * A database of the server.
     *
     * @param locale the encoding and the locale, as options of {@code CREATE DATABASE}
     * @param empty whether it has no schema, relation, function or type except those of extensions
     */
    public record Database(String name, String locale, long bytes, boolean empty, List<Extension> extensions) {}

    /** An extension that is installed in a database. */
    public record Extension(String name, String version, boolean hasTables) {}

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
