package dev.holdfast.failover.publication.dns;

import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** A real BIND server on a free loopback port, primary for {@code example.org} and {@code example.net}. */
public final class BindServer implements AutoCloseable {

    private static final String KEY_NAME = "holdfast-key";

    private static final byte[] SECRET = "a secret of some length for tests".getBytes(StandardCharsets.UTF_8);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Path directory;
    private final int port;
    private @Nullable Process process;

    private BindServer(Path directory, int port) {
        this.directory = directory;
        this.port = port;
    }

    /** Starts a server with empty zones, whose files are in {@code directory}. */
    public static BindServer start(Path directory) {
        BindServer bindServer = new BindServer(directory, FreePort.find());
        bindServer.writeFiles();
        bindServer.start();
        return bindServer;
    }

    private void writeFiles() {
        try {
            writeZones();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeZones() throws IOException {
        for (String zone : List.of("example.org", "example.net")) {
            Files.writeString(directory.resolve(zone + ".zone"), """
                    $ORIGIN %s.
                    $TTL 60
                    @ IN SOA ns.%s. admin.%s. 1 60 60 600 1
                    @ IN NS ns.%s.
                    ns IN A 127.0.0.1
                    """.formatted(zone, zone, zone, zone));
        }
        Files.writeString(directory.resolve("named.conf"), """
                options {
                  directory "%s";
                  pid-file "%s/named.pid";
                  session-keyfile "%s/session.key";
                  listen-on port %d { 127.0.0.1; };
                  listen-on-v6 { none; };
                  recursion no;
                  dnssec-validation no;
                  notify no;
                };
                controls { };
                key "%s" { algorithm hmac-sha256; secret "%s"; };
                zone "example.org" { type primary; file "example.org.zone"; update-policy { grant "%s" zonesub A AAAA CNAME TXT; }; };
                zone "example.net" { type primary; file "example.net.zone"; update-policy { grant "%s" zonesub A AAAA CNAME TXT; }; };
                """.formatted(
                        directory, directory, directory, port, KEY_NAME, secret(), KEY_NAME, KEY_NAME));
    }

    /** Starts the server with the existing zones. */
    public void start() {
        try {
            process = new ProcessBuilder(
                            BindAvailableCondition.executable().orElseThrow().toString(),
                            "-f",
                            "-4",
                            "-n",
                            "1",
                            "-L",
                            directory.resolve("named.log").toString(),
                            "-c",
                            directory.resolve("named.conf").toString())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("named.out").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!isResponding()) {
            if (System.nanoTime() - deadline > 0 || !process.isAlive()) {
                throw new IllegalStateException("named did not start: " + log());
            }
            pause();
        }
    }

    /** Stops the server and waits for it to exit. The zones are retained. */
    public void stop() {
        Process running = process;
        if (running == null) {
            return;
        }
        running.destroy();
        try {
            if (!running.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                running.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            running.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Returns a client as failover-service would configure it. */
    public DnsClient client() {
        return client(key(SECRET), port);
    }

    /** Returns a client with the correct key name and a wrong secret. */
    DnsClient clientWithWrongSecret() {
        return client(key("another secret of the same length".getBytes(StandardCharsets.UTF_8)), port);
    }

    /** Returns a client with an unknown key name. */
    DnsClient clientWithUnknownKey() {
        return client(new TSIG(TSIG.HMAC_SHA256, name("unknown."), SECRET), port);
    }

    private static DnsClient client(TSIG key, int port) {
        return new DnsClient("127.0.0.1", port, key, Duration.ofSeconds(2));
    }

    private static TSIG key(byte[] secret) {
        return new TSIG(TSIG.HMAC_SHA256, name(KEY_NAME + "."), secret);
    }

    public int port() {
        return port;
    }

    public String keyName() {
        return KEY_NAME;
    }

    public String secret() {
        return Base64.getEncoder().encodeToString(SECRET);
    }

    /** Returns the sorted addresses of the A and AAAA records, or an empty list. */
    public List<String> addresses(String name) {
        return Stream.concat(query(name, Type.A), query(name, Type.AAAA))
                .map(Record::rdataToString)
                .sorted()
                .toList();
    }

    /** Returns the TTL of the A record, in seconds. */
    long ttl(String name) {
        return query(name, Type.A).findFirst().orElseThrow().getTTL();
    }

    public List<List<String>> txtRecords(String name) {
        return query(name, Type.TXT)
                .map(found -> ((TXTRecord) found).getStrings())
                .toList();
    }

    private Stream<Record> query(String name, int type) {
        try {
            SimpleResolver resolver = resolver();
            Message response = resolver.send(Message.newQuery(Record.newRecord(name(name), type, DClass.IN)));
            return response.getSection(Section.ANSWER).stream().filter(found -> found.getType() == type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isResponding() {
        try {
            SimpleResolver resolver = resolver();
            resolver.setTimeout(Duration.ofMillis(500));
            Message response =
                    resolver.send(Message.newQuery(Record.newRecord(name("example.org."), Type.SOA, DClass.IN)));
            return !response.getSection(Section.ANSWER).isEmpty();
        } catch (IOException e) {
            // Not started yet.
            return false;
        }
    }

    /**
     * Updates a zone as another holder of the key would: deletes the records with the name and type, and adds
     * {@code data} if it is not null.
     */
    public void updateExternally(String zone, String name, int type, @Nullable String data) {
        try {
            SimpleResolver resolver = resolver();
            resolver.setTSIGKey(key(SECRET));
            Update update = new Update(name(zone));
            update.delete(name(name), type);
            if (data != null) {
                update.add(name(name), type, 60, data);
            }
            Message response = resolver.send(update);
            if (response.getRcode() != 0) {
                throw new IllegalStateException("update rejected: " + response);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SimpleResolver resolver() throws IOException {
        SimpleResolver resolver = new SimpleResolver("127.0.0.1");
        resolver.setPort(port);
        resolver.setTCP(true);
        resolver.setTimeout(Duration.ofSeconds(5));
        return resolver;
    }

    private static Name name(String text) {
        try {
            return Name.fromString(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String log() {
        try {
            Path log = directory.resolve("named.log");
            return Files.exists(log) ? Files.readString(log) : Files.readString(directory.resolve("named.out"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(20);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
