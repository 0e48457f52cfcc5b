package dev.holdfast.agent.postgres.config;

import dev.holdfast.agent.postgres.CertificateSettings;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.InternalRole;
import dev.holdfast.agent.postgres.UpgradeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages the agent's records in {@code pg_hba.conf}. They form a marked block at the top, because the first matching
 * record applies. The rest of the file is unchanged. Include directives are not used, because they require PostgreSQL
 * 16.
 */
public final class HbaBlock {

    private static final String BEGIN = "# BEGIN holdfast: written by its node-agent, changes in here are lost";

    private static final String END = "# END holdfast";

    private static final String REJECT_LOCAL = "local all all reject";

    private static final String REJECT_HOSTS = "host all all all reject";

    /** Marks the configured records, so that a final reject among them is not mistaken for {@link #REJECT_HOSTS}. */
    private static final String CLIENT_SUFFIX = " # holdfast.agent.postgres.hba";

    /** Marks the records that the cluster declares. The file is their only copy on the node, so clones inherit them. */
    private static final String DECLARED_SUFFIX = " # declared for the cluster";

    /** Marks records that the server has not checked yet. Every other change of the block drops them. */
    private static final String CANDIDATE_SUFFIX = " # being validated";

    private static final List<String> LOOPBACK = List.of("127.0.0.1/32", "::1/128");

    /** The name of the agent's user name map in {@code pg_ident.conf}. */
    private static final String MAP = "holdfast_certificates";

    private HbaBlock() {}

    /** Returns the file with these declared records at the end of its block, and without candidates. */
    public static String withDeclared(String file, List<String> records) {
        return replace(withCandidates(file, List.of()), DECLARED_SUFFIX, records);
    }

    /** Returns the file with these candidates at the end of its block, where a server can check their syntax. */
    public static String withCandidates(String file, List<String> records) {
        return replace(file, CANDIDATE_SUFFIX, records);
    }

    /** Returns whether the file has the agent's block. */
    public static boolean hasBlock(String file) {
        return file.lines().anyMatch(BEGIN::equals) && file.lines().anyMatch(END::equals);
    }

    /** Returns whether {@link #withDeclared} wrote the line. */
    public static boolean isDeclared(String line) {
        return line.endsWith(DECLARED_SUFFIX);
    }

    /** Returns whether {@link #withCandidates} wrote the line. */
    public static boolean isCandidate(String line) {
        return line.endsWith(CANDIDATE_SUFFIX);
    }

    private static String replace(String file, String suffix, List<String> records) {
        List<String> lines = new ArrayList<>(file.lines().toList());
        lines.removeIf(line -> line.endsWith(suffix));
        lines.addAll(
                lines.contains(END) ? lines.indexOf(END) : lines.size(),
                records.stream().map(record -> record + suffix).toList());
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** Returns whether the file rejects all connections except those of the agents. */
    public static boolean blocksClients(String file) {
        if (!file.contains(REJECT_HOSTS)) {
            return false; // Saves splitting the file for each check of the server.
        }
        List<String> lines = file.lines().toList();
        return lines.contains(BEGIN)
                && lines.subList(lines.indexOf(BEGIN), Math.max(lines.indexOf(BEGIN), lines.indexOf(END)))
                        .contains(REJECT_HOSTS);
    }

    /**
     * Returns the file content with an updated block, which keeps its declared records.
     *
     * @param role the name of the superuser, in the same encoding as {@code file}
     * @param networks of the other agents and standbys, in {@code pg_hba.conf} syntax
     * @param clients records for clients, which have no effect while clients are blocked
     * @param clientsBlocked whether all other connections are rejected
     */
    public static String applyTo(
            String file,
            String role,
            EngineSettings.Credentials credentials,
            List<String> networks,
            List<String> clients,
            boolean clientsBlocked) {
        List<String> block = new ArrayList<>();
        block.add(BEGIN);
        block.addAll(superuserRecords(role, credentials, networks));
        // The role can log in only during a major upgrade, from the nodes of the other cluster.
        String type = credentials.tls().isRequired() ? "hostssl" : "host";
        networks.forEach(network -> block.add(type + " all " + UpgradeNames.NAME + " " + network + " scram-sha-256"));
        if (credentials.certificates().isPresent()) {
            for (String network :
                    Stream.concat(LOOPBACK.stream(), networks.stream()).toList()) {
                block.add(certificateRecord("all,replication", InternalRole.AGENT, network));
                // Slot synchronization connects to the database postgres.
                block.add(certificateRecord("postgres,replication", InternalRole.REPLICATION, network));
            }
        }
        if (clientsBlocked) {
            block.add(REJECT_LOCAL);
            block.add(REJECT_HOSTS);
        }
        credentials.certificates().ifPresent(certificates -> block.addAll(serviceRecords(certificates)));
        clients.forEach(client -> block.add(client + CLIENT_SUFFIX));
        file.lines().filter(HbaBlock::isDeclared).forEach(block::add);
        block.add(END);
        return block.stream().collect(Collectors.joining("\n", "", "\n")) + removeBlock(file);
    }

    /**
     * Returns the content of {@code pg_ident.conf} with an updated block, which maps common names to roles.
     *
     * @param encoding converts a name to the same encoding as {@code file}
     */
    static String applyToIdent(String file, CertificateSettings certificates, UnaryOperator<String> encoding) {
        return certificates.roles().stream()
                        .flatMap(role -> certificates.commonNamesOf(role).stream()
                                .map(name -> MAP + " " + quote(encoding.apply(name)) + " " + role.roleName()))
                        .collect(Collectors.joining("\n", BEGIN + "\n", "\n" + END + "\n"))
                + removeBlock(file);
    }

    private static List<String> superuserRecords(
            String role, EngineSettings.Credentials credentials, List<String> networks) {
        String subject = " all,replication " + quote(role) + " ";
        String type = credentials.tls().isRequired() ? "hostssl" : "host";
        // The agent must reach its server even if the certificate that it manages is unusable.
        String loopbackType = credentials.certificates().isPresent() ? "host" : type;
        List<String> records = new ArrayList<>();
        LOOPBACK.forEach(network -> records.add(loopbackType + subject + network + " scram-sha-256"));
        if (credentials.superuserAccess()) {
            networks.forEach(network -> records.add(type + subject + network + " scram-sha-256"));
        } else {
            records.add("host" + subject + "all reject");
        }
        return records;
    }

    /** Admits the services like other clients, and keeps the user's records from applying to any internal role. */
    private static List<String> serviceRecords(CertificateSettings certificates) {
        List<String> records = new ArrayList<>();
        for (InternalRole role : certificates.roles()) {
            if (role == InternalRole.MONITOR || role == InternalRole.STORE) {
                records.add(certificateRecord("all", role, "all"));
            }
            records.add("host all,replication " + role.roleName() + " all reject");
        }
        return records;
    }

    private static String certificateRecord(String databases, InternalRole role, String network) {
        return "hostssl " + databases + " " + role.roleName() + " " + network + " cert map=" + MAP;
    }

    private static String removeBlock(String file) {
        List<String> userLines = new ArrayList<>();
        boolean inside = false;
        for (String line : file.lines().toList()) {
            if (line.equals(BEGIN)) {
                inside = true;
            } else if (inside && line.equals(END)) {
                inside = false;
            } else if (!inside && !isDeclared(line) && !isCandidate(line)) {
                userLines.add(line);
            }
        }
        return userLines.isEmpty() ? "" : String.join("\n", userLines) + "\n";
    }

    private static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
