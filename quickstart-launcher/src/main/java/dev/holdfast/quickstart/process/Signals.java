package dev.holdfast.quickstart.process;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sends signals to processes. Java itself can send only SIGTERM and SIGKILL. */
final class Signals {

    private static final long KILL_TIMEOUT_SECONDS = 5;

    private Signals() {}

    /** Sends the signal, and then SIGCONT so that a stopped process can handle it. Ignores an exited process. */
    static void requestStop(ProcessHandle process, String signal) throws IOException, InterruptedException {
        if (process.isAlive()) {
            String script = "kill -s \"$2\" \"$1\"; kill -s CONT \"$1\"";
            new ProcessBuilder("/bin/sh", "-c", script, "sh", Long.toString(process.pid()), signal)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor(KILL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Kills the process and all its descendants, including stopped ones. */
    static void kill(ProcessHandle process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
