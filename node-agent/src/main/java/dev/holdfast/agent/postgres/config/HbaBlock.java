package dev.holdfast.agent.postgres.config;

import java.util.ArrayList;
import java.util.List;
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
     * @param role of the agents
     * @param tls whether the agents and standbys must use TLS
     * @param networks of the other agents and standbys, in {@code pg_hba.conf} syntax
     * @param clients records for clients, which have no effect while clients are blocked
     * @param clientsBlocked whether all other connections are rejected
     */
    public static String applyTo(
            String file,
            String role,
            boolean tls,
            List<String> networks,
            List<String> clients,
            boolean clientsBlocked) {
        List<String> block = new ArrayList<>();
        block.add(BEGIN);
        for (String network : Stream.concat(Stream.of("127.0.0.1/32", "::1/128"), networks.stream())
                .toList()) {
            block.add(
                    (tls ? "hostssl" : "host") + " all,replication " + quote(role) + " " + network + " scram-sha-256");
        }
        if (clientsBlocked) {
            block.add(REJECT_LOCAL);
            block.add(REJECT_HOSTS);
        }
        clients.forEach(client -> block.add(client + CLIENT_SUFFIX));
        file.lines().filter(HbaBlock::isDeclared).forEach(block::add);
        block.add(END);
        return block.stream().collect(Collectors.joining("\n", "", "\n")) + removeBlock(file);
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
