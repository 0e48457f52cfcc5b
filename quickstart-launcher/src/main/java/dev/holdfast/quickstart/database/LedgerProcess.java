package dev.holdfast.quickstart.database;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.data.Secrets;
import dev.holdfast.quickstart.port.Ports;
import dev.holdfast.quickstart.process.Jvm;
import dev.holdfast.quickstart.process.ProcessDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Defines the process that runs the {@link Ledger}. */
public final class LedgerProcess {

    public static final String NAME = "ledger";

    private LedgerProcess() {}

    /**
     * Returns the definition of a process that runs the ledger from the launcher's jar.
     *
     * @throws IOException if the database password is new and cannot be stored
     */
    public static ProcessDefinition definition(Path jar, QuickstartDirectory data, Secrets secrets, Ports ports)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(Jvm.executable()));
        command.addAll(Jvm.COMMON_OPTIONS);
        command.addAll(List.of("-Xmx64m", "-Xmn4m", "-XX:TieredStopAtLevel=1"));
        command.addAll(
                List.of("-cp", jar.toString(), Ledger.class.getName(), Integer.toString(ports.databaseReadWrite())));
        return new ProcessDefinition(
                NAME,
                ProcessDefinition.NO_PORT,
                command,
                Map.of(Ledger.PASSWORD_VARIABLE, secrets.get(Secrets.DATABASE_APPLICATION)),
                data.logFile(NAME),
                () -> true,
                true,
                "TERM",
                Duration.ofSeconds(5));
    }
}
