package dev.holdfast.agent.control;

import dev.holdfast.agent.supervision.PostgresSupervisor;
import dev.holdfast.agent.supervision.ServerStatus;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.agent.ReportUpdate;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.stereotype.Component;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes the streams of {@link AgentStreamApi}. Updates follow the supervisor's checks, and so share them. Thread-safe. */
@Component
final class ReportStreamer implements ApplicationListener<ContextClosedEvent> {

    /** An update may be this part of the interval early or late, if that lets it use a check of the supervisor. */
    private static final int TOLERANCE_DIVISOR = 5;

    private final ReportBuilder reports;
    private final PostgresSupervisor supervisor;
    private final ObjectWriter writer;
    private final LongSupplier nanoClock;
    private volatile boolean shuttingDown;
    private @Nullable Check latestCheck;

    ReportStreamer(ReportBuilder reports, PostgresSupervisor supervisor, JsonMapper mapper, LongSupplier nanoClock) {
        this.reports = reports;
        this.supervisor = supervisor;
        this.writer = mapper.writerFor(ReportUpdate.class).without(SerializationFeature.INDENT_OUTPUT);
        this.nanoClock = nanoClock;
    }

    /**
     * Writes updates until the stream must end. A write does not prove that anyone reads it, so only the request counts
     * as contact with the control plane, and the stream ends when the supervisor needs more.
     *
     * @throws IOException if the caller has closed the connection
     */
    void stream(Duration interval, OutputStream output) throws IOException, InterruptedException {
        // Each timed wait of a virtual thread, such as that of the request, wakes several threads of its scheduler.
        try (ExecutorService thread = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("report-stream").daemon().factory())) {
            thread.submit(() -> {
                        writeUpdates(interval, output);
                        return null;
                    })
                    .get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException closed) {
                throw closed;
            }
            throw new IllegalStateException("Cannot stream reports", e);
        }
    }

    private void writeUpdates(Duration interval, OutputStream output) throws IOException, InterruptedException {
        long tolerance = interval.toNanos() / TOLERANCE_DIVISOR;
        long end = nanoClock.getAsLong() + AgentStreamApi.MAX_DURATION.toNanos();
        ServerStatus seen = supervisor.status();
        AgentReport report = reports.build();
        write(ReportUpdate.of(report), output);
        long due = nanoClock.getAsLong() + interval.toNanos();
        while (!shuttingDown && nanoClock.getAsLong() - end < 0 && !supervisor.needsControlPlaneContact()) {
            ServerStatus before = seen;
            seen = supervisor.awaitStatus(
                    next -> next.observedAt() != before.observedAt(),
                    Duration.ofNanos(due + tolerance - nanoClock.getAsLong()));
            boolean checked = seen.observedAt() != before.observedAt();
            if (!checked || seen.state() != before.state() || nanoClock.getAsLong() - (due - tolerance) >= 0) {
                ReportUpdate update = checked ? sharedCheck(seen).updateOf(report) : ReportUpdate.of(reports.build());
                write(update, output);
                report = update.report().orElse(report);
                due = nanoClock.getAsLong() + interval.toNanos();
            }
        }
    }

    private synchronized Check sharedCheck(ServerStatus status) {
        if (latestCheck == null || latestCheck.status.observedAt() != status.observedAt()) {
            latestCheck = new Check(status);
        }
        return latestCheck;
    }

    /** Builds one report for all streams that follow a check. A node of the store has a stream for each controller. */
    private final class Check {

        private final ServerStatus status;
        private @Nullable ReportUpdate first;

        private Check(ServerStatus status) {
            this.status = status;
        }

        /** Waits only for the first stream, so that a slow server does not delay each stream more than the last. */
        ReportUpdate updateOf(AgentReport previous) {
            synchronized (this) {
                if (first == null) {
                    first = reports.update(previous, status);
                    return first;
                }
                if (first.report().isPresent() && first.sequence() > previous.sequence()) {
                    return first;
                }
            }
            return reports.update(previous, status);
        }
    }

    private void write(ReportUpdate update, OutputStream output) throws IOException {
        output.write(writer.writeValueAsBytes(update));
        output.write('\n');
        output.flush();
    }

    /** Ends the streams, for which the web server's graceful shutdown would otherwise wait. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        shuttingDown = true;
    }
}
