package dev.holdfast.agent.instance;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listening TCP sockets of the agent's network namespace, as listed in {@code /proc/net/tcp} and {@code tcp6}. See
 * proc_net(5) and the kernel's {@code Documentation/networking/proc_net_tcp.rst}.
 */
record ListeningSockets(List<Listener> all) {

    private static final Logger log = LoggerFactory.getLogger(ListeningSockets.class);

    private static final Path IPV4 = Path.of("/proc/net/tcp");

    /** Does not exist if IPv6 is disabled. */
    private static final Path IPV6 = Path.of("/proc/net/tcp6");

    private static final Pattern WHITESPACE = Pattern.compile("\\s+");
    private static final String LISTEN = "0A";

    /** Zero-based indexes of the columns. */
    private static final int ADDRESS_COLUMN = 1;

    private static final int STATE_COLUMN = 3;
    private static final int UID_COLUMN = 7;
    private static final int INODE_COLUMN = 9;

    /** @param uid the user who created the socket */
    record Listener(int port, long uid, long inode) {

        /**
         * Returns whether the process has the socket open. Reading the descriptors of another user's process needs
         * {@code CAP_SYS_PTRACE}; without it, the socket's user is the only evidence.
         */
        boolean isHeldBy(ProcessHandle process) {
            Path directory = Path.of("/proc", Long.toString(process.pid()));
            try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(directory.resolve("fd"))) {
                for (Path descriptor : descriptors) {
                    if (isTargetOf(descriptor)) {
                        return true;
                    }
                }
                return false;
            } catch (AccessDeniedException e) {
                return hasSameUser(directory);
            } catch (IOException | DirectoryIteratorException e) {
                return false; // The process has exited.
            }
        }

        private boolean isTargetOf(Path descriptor) throws IOException {
            try {
                return Files.readSymbolicLink(descriptor).toString().equals("socket:[" + inode + "]");
            } catch (NoSuchFileException e) {
                return false; // It was closed after it was listed.
            }
        }

        private boolean hasSameUser(Path process) {
            try {
                return Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1).stream()
                        .anyMatch(line -> line.startsWith("Uid:")
                                && List.of(WHITESPACE.split(line, -1)).contains(Long.toString(uid)));
            } catch (IOException e) {
                return false; // The process has exited.
            }
        }
    }

    ListeningSockets {
        all = List.copyOf(all);
    }

    /** Returns the current sockets. Logs the reason and returns empty if they cannot be read. */
    static Optional<ListeningSockets> read() {
        try {
            List<Listener> all = new ArrayList<>(read(IPV4));
            if (Files.exists(IPV6)) {
                all.addAll(read(IPV6));
            }
            return Optional.of(new ListeningSockets(all));
        } catch (IOException | UncheckedIOException e) {
            log.warn("Cannot list the listening sockets, so no new instance becomes ready: {}", e.toString());
            return Optional.empty();
        }
    }

    private static List<Listener> read(Path table) throws IOException {
        try (BufferedReader reader = Files.newBufferedReader(table)) {
            // Listening sockets come first, and a busy host has far more connections.
            return reader.lines()
                    .skip(1)
                    .map(line -> WHITESPACE.split(line.strip(), -1))
                    .takeWhile(columns -> columns[STATE_COLUMN].equals(LISTEN))
                    .map(ListeningSockets::parse)
                    .toList();
        }
    }

    private static Listener parse(String[] columns) {
        String address = columns[ADDRESS_COLUMN];
        return new Listener(
                HexFormat.fromHexDigits(address.substring(address.indexOf(':') + 1)),
                Long.parseLong(columns[UID_COLUMN]),
                Long.parseLong(columns[INODE_COLUMN]));
    }

    /** Returns the sockets that listen on the port, at any address. */
    Set<Listener> on(int port) {
        return all.stream().filter(listener -> listener.port() == port).collect(Collectors.toSet());
    }
}
