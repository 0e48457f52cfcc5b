package dev.holdfast.platform.feed;

import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingUpdate;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.platform.store.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Responds to a poll with one line of JSON for each result of polling the feed, until a result has changes. An empty
 * line repeats the previous one. While nothing changes, a gateway thus hears from the replica as often as if it polled
 * again, at a fraction of the cost of a request.
 */
final class UpdateStream {

    private static final Logger log = LoggerFactory.getLogger(UpdateStream.class);

    /** Twenty seconds. The next request has its token checked again. */
    static final int MAX_LINES = 40;

    private UpdateStream() {}

    /** Polls the feed once. */
    interface Source {

        /** Returns empty if the response must end. */
        Optional<RoutingUpdate> next() throws InterruptedException;
    }

    /**
     * Writes {@code first} and the updates that follow it. The stream also ends if the feed fails, whose error the
     * gateway then receives as the response to its next poll.
     *
     * @throws IOException if the gateway has closed the connection
     */
    static void write(RoutingPoll poll, RoutingUpdate first, Source source, JsonMapper mapper, OutputStream out)
            throws IOException, InterruptedException {
        RoutingUpdate previous = null;
        RoutingUpdate update = first;
        for (int lines = 1; update != null; lines++) {
            if (!update.equals(previous)) {
                out.write(mapper.writeValueAsBytes(update));
            }
            out.write('\n');
            if (lines == MAX_LINES
                    || update.snapshot()
                    || !update.state().revision().equals(poll.after())) {
                return;
            }
            out.flush();
            previous = update;
            try {
                update = source.next().orElse(null);
            } catch (ProblemException | StoreException e) {
                log.debug("Ending the routing feed of gateway {}: {}", poll.gateway(), e.getMessage());
                return;
            }
        }
    }
}
