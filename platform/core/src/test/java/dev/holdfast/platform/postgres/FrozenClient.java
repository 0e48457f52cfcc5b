package dev.holdfast.platform.postgres;

import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.region;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** A process that blocks in the middle of a transaction until it receives a line on standard input. */
final class FrozenClient {

    static final String HOLDING = "frozen-client: holding";

    static final String ABORTED = "frozen-client: aborted";

    private FrozenClient() {}

    static Process start(PostgresForTests.Database database) throws IOException {
        String java = ProcessHandle.current().info().command().orElseThrow();
        String classes =
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path", "no class path"));
        return new ProcessBuilder(List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classes,
                        FrozenClient.class.getName(),
                        database.url(),
                        database.username(),
                        database.password()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    public static void main(String[] address) {
        PostgresForTests.Database database = new PostgresForTests.Database(address[0], address[1], address[2]);
        try (PostgresStoreFixture opened = PostgresStoreFixture.open(database)) {
            Revision unexpected = opened.store().change(change -> {
                Revision recorded = change.record(entry(EventType.OBSERVER_LOST));
                change.put(region("half-way", "a"));
                System.out.println(HOLDING);
                try {
                    System.in.read();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return recorded;
            });
            System.out.println("frozen-client: committed " + unexpected);
        } catch (StoreUnavailableException e) {
            System.out.println(ABORTED);
        }
    }
}
