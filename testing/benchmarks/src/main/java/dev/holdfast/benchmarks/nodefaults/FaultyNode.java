package dev.holdfast.benchmarks.nodefaults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** An HTTP/1.1 server on the loopback interface that can fail as a process or a host does. Thread-safe. */
final class FaultyNode implements AutoCloseable {

    static final String CHECK_PATH = "/health";

    private static final int BACKLOG = 1024;

    /** How the node behaves. */
    enum State {
        HEALTHY,
        /** Resets its connections, and refuses new ones. */
        KILLED,
        /** Responds to nothing, not even to a SYN. Linux drops those while the accept queue is full. */
        UNPLUGGED,
        /** The kernel accepts connections, but the process reads nothing. */
        FROZEN,
        /** Responds only on the path of the health check. */
        HANGING,
        /** Responds with 503, except on the path of the health check. */
        FAILING,
        /** Responds with 503 on every path. */
        UNAVAILABLE
    }

    private final InetSocketAddress address;
    private final Consumer<String> posts;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private final List<Socket> queueFillers = new ArrayList<>();
    private ServerSocket listener;
    private Thread acceptor;
    private State state = State.HEALTHY;

    /** @param posts receives the target of each POST that the node reads */
    FaultyNode(InetAddress host, int port, Consumer<String> posts) throws IOException {
        this.address = new InetSocketAddress(host, port);
        this.posts = posts;
        this.listener = listen(BACKLOG);
        this.acceptor = startAccepting(listener);
    }

    String address() {
        return address.getHostString() + ":" + address.getPort();
    }

    void setState(State next) throws IOException, InterruptedException {
        State before;
        Thread accepting;
        synchronized (this) {
            before = state;
            accepting = acceptor;
            state = next;
            if (isListening(before) != isListening(next) || !isListening(next)) {
                listener.close();
            }
            notifyAll();
        }
        if (!isListening(next)) {
            // The port is free only when no thread waits on the listener anymore.
            accepting.join();
        }
        synchronized (this) {
            for (Socket filler : queueFillers) {
                filler.close();
            }
            queueFillers.clear();
            if (next == State.KILLED) {
                connections.forEach(FaultyNode::reset);
            } else if (next == State.UNPLUGGED) {
                listener = listen(1);
                fillAcceptQueue();
            } else if (!isListening(before)) {
                listener = listen(BACKLOG);
                acceptor = startAccepting(listener);
            }
        }
    }

    private static boolean isListening(State state) {
        return state != State.KILLED && state != State.UNPLUGGED;
    }

    private ServerSocket listen(int backlog) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(address, backlog);
        return socket;
    }

    private void fillAcceptQueue() throws IOException {
        while (true) {
            Socket filler = new Socket();
            queueFillers.add(filler);
            try {
                filler.connect(address, 20);
            } catch (SocketTimeoutException _) {
                return;
            }
        }
    }

    private Thread startAccepting(ServerSocket socket) {
        return Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket connection = socket.accept();
                    connections.add(connection);
                    Thread.startVirtualThread(() -> serve(connection));
                }
            } catch (IOException _) {
                // The listener was closed.
            }
        });
    }

    private void serve(Socket connection) {
        try (connection) {
            connection.setTcpNoDelay(true);
            BufferedReader in = new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
            while (true) {
                int status = handle(HttpMessage.read(in));
                connection
                        .getOutputStream()
                        .write(("HTTP/1.1 " + status + " Status\r\nContent-Length: 2\r\n\r\nok").getBytes(ISO_8859_1));
            }
        } catch (IOException | InterruptedException _) {
            // The peer has left, or the node was killed.
        } finally {
            connections.remove(connection);
        }
    }

    private int handle(HttpMessage request) throws IOException, InterruptedException {
        boolean isCheck = request.secondWord().equals(CHECK_PATH);
        State current = awaitState(
                each -> each != State.FROZEN && each != State.UNPLUGGED && (isCheck || each != State.HANGING));
        if (current == State.KILLED) {
            throw new IOException("killed");
        }
        if (request.firstWord().equals("POST")) {
            posts.accept(request.secondWord());
        }
        return current == State.UNAVAILABLE || (current == State.FAILING && !isCheck) ? 503 : 200;
    }

    private synchronized State awaitState(Predicate<State> condition) throws InterruptedException {
        while (!condition.test(state)) {
            wait();
        }
        return state;
    }

    private static void reset(Socket connection) {
        try (connection) {
            connection.setSoLinger(true, 0);
        } catch (IOException _) {
            // It is closed already.
        }
    }

    @Override
    public void close() throws IOException {
        try {
            setState(State.KILLED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
