package dev.holdfast.agent.postgres.replication;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the WAL stream from a machine that is gone. A power loss or a partition closes no connection, so the standby would
 * otherwise report its upstream until {@code wal_receiver_timeout}. PostgreSQL then tries to connect again by itself.
 *
 * <p>The upstream's kernel responds to a connection attempt however busy its processes are. See ADR 82.
 */
public record UpstreamCheck(LocalServer local) {

    private static final Logger log = LoggerFactory.getLogger(UpstreamCheck.class);

    /** The kernel repeats a lost attempt only after a second, so several overlap. */
    private static final int ATTEMPTS = 3;

    /** Changes with every message from the upstream. */
    private static final String LAST_MESSAGE = "concat(pid, ' ', extract(epoch FROM last_msg_receipt_time))";

    /**
     * Stops the WAL receiver if the upstream neither responds to a connection attempt nor sends a message within the
     * timeout.
     *
     * @throws PostgresException if this node's server cannot be queried
     * @throws InterruptedException if interrupted while waiting
     */
    public void run(Endpoint upstream, Duration timeout) throws PostgresException, InterruptedException {
        Optional<String> before = local.queryValue(
                "SELECT " + LAST_MESSAGE + " FROM pg_stat_wal_receiver WHERE status = 'streaming' AND sender_host = ?"
                        + " AND sender_port = ?",
                upstream.host(),
                upstream.port());
        long deadline = local.poller().now() + timeout.toNanos();
        if (before.isEmpty() || !isSilent(new InetSocketAddress(upstream.host(), upstream.port()), timeout)) {
            return;
        }
        // A firewall can reject new connections at once, while the established stream still works.
        local.poller()
                .sleep(Duration.ofNanos(Math.max(0, deadline - local.poller().now())));
        String unchanged = "SELECT pid FROM pg_stat_wal_receiver WHERE " + LAST_MESSAGE + " = ?";
        Optional<String> receiver = local.queryValue(unchanged, before.get());
        if (receiver.isPresent()) {
            log.warn("Ending the WAL stream from {}, which did not respond for {} ms", upstream, timeout.toMillis());
            local.terminateProcess(Long.parseLong(receiver.get()));
            local.poller()
                    .pollUntil(
                            timeout,
                            () -> local.queryValue(unchanged, before.get()).isEmpty());
        }
    }

    /** A refusal is a response. A name that does not resolve, or a local error, says nothing about the machine. */
    static boolean isSilent(InetSocketAddress address, Duration timeout) {
        if (address.isUnresolved()) {
            return false;
        }
        List<SocketChannel> attempts = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            while (attempts.size() < ATTEMPTS) {
                SocketChannel attempt = SocketChannel.open();
                attempts.add(attempt);
                attempt.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
                if (attempt.connect(address)) {
                    return false;
                }
                if (selector.select(Math.max(1, timeout.toMillis() / ATTEMPTS)) > 0) {
                    ((SocketChannel) selector.selectedKeys().iterator().next().channel()).finishConnect();
                    return false;
                }
            }
            return !Thread.currentThread().isInterrupted();
        } catch (NoRouteToHostException e) {
            return true;
        } catch (IOException e) {
            log.debug("Cannot connect to {}: {}", address, e.getMessage());
            return false;
        } finally {
            attempts.forEach(UpstreamCheck::close);
        }
    }

    private static void close(SocketChannel attempt) {
        try {
            attempt.close();
        } catch (IOException e) {
            log.debug("Cannot close a connection attempt", e);
        }
    }
}
