package dev.holdfast.testing;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** A real etcd with one member on loopback. */
public final class EtcdServer implements AutoCloseable {

    private final URI url;
    private final Process process;

    /** Starts the server without waiting for it. {@code scheme} is {@code http} or {@code https}. */
    public EtcdServer(Path directory, String scheme, String... options) throws IOException {
        url = URI.create(scheme + "://127.0.0.1:" + FreePort.find());
        String peer = "http://127.0.0.1:" + FreePort.find();
        ProcessBuilder command = new ProcessBuilder(
                program().toString(),
                "--data-dir=etcd",
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        command.command().addAll(List.of(options));
        process = command.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("etcd.log").toFile())
                .start();
    }

    /** Returns the program from the {@code PATH}. Skips the test if it is missing, or fails it if {@code CI} is set. */
    public static Path program() {
        return OptionalTools.require(OptionalTools.onPath("etcd").findFirst(), "etcd; run apt-get install etcd-server");
    }

    public URI url() {
        return url;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
