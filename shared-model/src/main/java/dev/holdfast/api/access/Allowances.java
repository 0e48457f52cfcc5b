package dev.holdfast.api.access;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The shared resources that a team's administrator may name in declarations.
 *
 * @param networks CIDR ranges, host names and patterns such as {@code *.shop.example.com}, to which Holdfast may connect
 *     for the team. Defaults to any address that is not Holdfast's own.
 * @param ports ports and ranges such as {@code 6000-6099}, for listeners. Defaults to any from 1024 on that is not
 *     Holdfast's own.
 * @param directories directories in or below which backup repositories may be. Defaults to none.
 * @param clientBundles SSL bundles whose certificates Holdfast may present for the team. Defaults to none.
 */
public record Allowances(
        List<String> networks, List<String> ports, List<String> directories, List<String> clientBundles) {

    private static final Pattern CIDR = Pattern.compile("([0-9a-fA-F:.]+)/([0-9]{1,3})");
    private static final Pattern NAME = Pattern.compile("(\\*\\.)?([a-z0-9-]{1,63}\\.){0,20}[a-z][a-z0-9-]{0,62}");
    private static final Pattern PORTS = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");
    private static final int MAX_ITEMS = 100;

    public static final Allowances DEFAULT = new Allowances(List.of(), List.of(), List.of(), List.of());

    /** @throws IllegalArgumentException if an item is malformed */
    public Allowances {
        networks = require(
                "networks",
                networks,
                Allowances::isNetwork,
                "CIDR ranges, such as 10.1.2.3/32, or lowercase host names");
        ports = require("ports", ports, Allowances::isPortRange, "ports or ranges such as 6000-6099");
        directories = require("directories", directories, path -> path.startsWith("/"), "absolute paths");
        clientBundles = require("clientBundles", clientBundles, name -> !name.isBlank(), "names");
    }

    /** Returns whether one of the listed ranges has the port. */
    public boolean listsPort(int port) {
        return ports.stream()
                .map(PORTS::matcher)
                .anyMatch(range -> range.matches() && firstOf(range) <= port && port <= lastOf(range));
    }

    private static boolean isPortRange(String text) {
        Matcher range = PORTS.matcher(text);
        return range.matches() && firstOf(range) > 0 && firstOf(range) <= lastOf(range) && lastOf(range) <= 65_535;
    }

    private static int firstOf(Matcher range) {
        return Integer.parseInt(range.group(1));
    }

    private static int lastOf(Matcher range) {
        return range.group(2) == null ? firstOf(range) : Integer.parseInt(range.group(2));
    }

    private static boolean isNetwork(String text) {
        Matcher cidr = CIDR.matcher(text);
        if (!cidr.matches()) {
            return NAME.matcher(text).matches();
        }
        try {
            int bits = InetAddress.ofLiteral(cidr.group(1)).getAddress().length * Byte.SIZE;
            return Integer.parseInt(cidr.group(2)) <= bits;
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }

    private static List<String> require(
            String field, @Nullable List<String> items, Predicate<String> isValid, String expected) {
        List<String> all = items == null ? List.of() : new ArrayList<>(items);
        if (all.size() > MAX_ITEMS || !all.stream().allMatch(item -> item != null && isValid.test(item))) {
            throw new IllegalArgumentException(
                    "allow." + field + " must be up to " + MAX_ITEMS + " " + expected + " (got " + all + ")");
        }
        return List.copyOf(all);
    }
}
