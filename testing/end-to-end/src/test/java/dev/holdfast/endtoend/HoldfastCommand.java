package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs {@code ./holdfast} in the root of the repository, against one quickstart. */
record HoldfastCommand(RunningQuickstart quickstart) {

    /** Runs a command that must succeed, and returns its standard output. Arguments are separated by spaces. */
    String run(String arguments) throws IOException, InterruptedException {
        return run(arguments, "", 0).out();
    }

    record Output(String out, String err) {}

    /** Runs a command, and checks its exit code and that it does not print the token. */
    Output run(String arguments, String input, int exitCode) throws IOException, InterruptedException {
        Path home = RunningQuickstart.home();
        Path out = Files.createTempFile("holdfast", ".out");
        Path err = Files.createTempFile("holdfast", ".err");
        ProcessBuilder builder = new ProcessBuilder(
                        home.resolve("holdfast").toString(),
                        "--quickstart",
                        quickstart.data().toString())
                .directory(home.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.command().addAll(List.of(arguments.split(" ")));
        Process process = builder.start();
        try {
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            }
            boolean exited = process.waitFor(3, TimeUnit.MINUTES);
            Output output = new Output(Files.readString(out), Files.readString(err));
            String transcript = "holdfast " + arguments + "\n" + output.err() + output.out();
            System.out.print(transcript);
            assertThat(exited).as(transcript).isTrue();
            assertThat(process.exitValue()).as(transcript).isEqualTo(exitCode);
            assertThat(transcript).doesNotContain(quickstart.token());
            return output;
        } finally {
            process.destroyForcibly();
            Files.delete(out);
            Files.delete(err);
        }
    }

    /** Asserts that {@code diff} and {@code apply} accept the list of this kind in each format, and change nothing. */
    void assertOutputAppliesUnchanged(String kind) throws Exception {
        for (String format : List.of("yaml", "json")) {
            String printed = run("get " + kind + " -o " + format);
            assertThat(run("diff -f -", printed, 0).out()).isEmpty();
            assertThat(run("apply -f -", printed, 0).out().lines())
                    .isNotEmpty()
                    .allMatch(line -> line.endsWith(" unchanged"));
        }
    }
}
