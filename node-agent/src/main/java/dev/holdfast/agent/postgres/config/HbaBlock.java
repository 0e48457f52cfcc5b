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

    private HbaBlock() {}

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
     * Returns the file content with an updated block.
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
            } else if (!inside) {
                userLines.add(line);
            }
        }
        return userLines.isEmpty() ? "" : String.join("\n", userLines) + "\n";
    }

    private static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
