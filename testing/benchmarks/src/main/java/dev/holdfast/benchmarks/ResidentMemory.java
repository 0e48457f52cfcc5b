package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the resident set size of processes from {@code /proc}, including the pages of mapped files. Linux only. */
public final class ResidentMemory {

    private ResidentMemory() {}

    /** Returns the current size in bytes. */
    public static long of(ProcessHandle process) throws IOException {
        return read(process, "VmRSS");
    }

    /** Returns the largest size since the process started, in bytes. */
    public static long peakOf(ProcessHandle process) throws IOException {
        return read(process, "VmHWM");
    }

    private static long read(ProcessHandle process, String field) throws IOException {
        Path status = Path.of("/proc", Long.toString(process.pid()), "status");
        Matcher size = Pattern.compile("(?m)^" + field + ":\\s+(\\d+) kB").matcher(Files.readString(status));
        if (!size.find()) {
            throw new IOException(status + " has no " + field + "; the process has exited");
        }
        return Long.parseLong(size.group(1)) * 1024;
    }
}
