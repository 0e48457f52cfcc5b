package dev.holdfast.benchmarks.nodefaults;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.random.RandomGenerator;

/** What a client saw of one proxy during a schedule. It sends at a fixed rate, and repeats no request. */
record ClientLog(Instant start, List<Request> requests) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** The time that a proxy has to notice a fault. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private static final int POST_PERCENT = 10;

    /** Seconds in a row in which nearly all requests fail, so that any observer would call it an outage. */
    private static final int OUTAGE_SECONDS = 4;

    /** Covers the estimates of an incident's times, which can refer to when a request was sent or when it failed. */
    private static final Duration TOLERANCE = TIMEOUT.plusSeconds(2);

    /** Incidents that are closer together are one outage. */
    private static final Duration MIN_INCIDENT_GAP = Duration.ofSeconds(20);

    /**
     * One request.
     *
     * @param sentAt when it was due, from the start
     * @param status 0 if there was no response
     */
    record Request(Duration sentAt, boolean post, Duration latency, int status) {

        boolean hasFailed() {
            return status != 200;
        }
    }

    record Period(Instant from, Instant until) {

        boolean isNear(Period other) {
            return from.isBefore(other.until.plus(TOLERANCE)) && other.from.isBefore(until.plus(TOLERANCE));
        }
    }

    /** Sends the requests of the schedule, each to its own path below {@code url}, and waits for their results. */
    static ClientLog record(String url, Schedule schedule, long startNanos) throws IOException, InterruptedException {
        Instant start = Instant.now().plusNanos(startNanos - System.nanoTime());
        RandomGenerator random = new SplittableRandom(schedule.number());
        Queue<Request> results = new ConcurrentLinkedQueue<>();
        try (PlainClient client = new PlainClient(URI.create(url), TIMEOUT);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (long number = 0; number < Schedule.DURATION.toSeconds() * schedule.rate(); number++) {
                Duration due = Duration.ofSeconds(number).dividedBy(schedule.rate());
                boolean post = random.nextInt(100) < POST_PERCENT;
                String path = "/" + number;
                Thread.sleep(due.minusNanos(System.nanoTime() - startNanos));
                threads.execute(() -> {
                    int status = client.send(post, path);
                    Duration latency =
                            Duration.ofNanos(System.nanoTime() - startNanos).minus(due);
                    results.add(new Request(due, post, latency, status));
                });
            }
        }
        return new ClientLog(start, List.copyOf(results));
    }

    long failed() {
        return requests.stream().filter(Request::hasFailed).count();
    }

    /** Counts the requests that took longer than a second, whatever their result. */
    long slow() {
        return requests.stream()
                .filter(request -> request.latency().compareTo(SLOW) > 0)
                .count();
    }

    /** Returns the failed GETs, except those that failed in the first 5 s of a fault. */
    List<Request> lastingErrors() {
        return requests.stream()
                .filter(request -> request.hasFailed() && !request.post())
                .filter(request -> Schedule.FAULT_STARTS.stream()
                        .map(fault -> request.sentAt().plus(request.latency()).minus(fault))
                        .noneMatch(sinceFault -> !sinceFault.isNegative() && sinceFault.compareTo(GRACE) <= 0))
                .toList();
    }

    /**
     * Counts the outages without an incident, the incidents without failed requests, and those that continue another.
     *
     * @param incidents oldest first
     */
    long countWrongIncidents(List<Period> incidents) {
        List<Period> failures = requests.stream()
                .filter(Request::hasFailed)
                .map(request -> new Period(start.plus(request.sentAt()), endOf(request)))
                .toList();
        long wrong = incidents.stream()
                .filter(incident -> failures.stream().filter(incident::isNear).count() < 2)
                .count();
        for (int i = 1; i < incidents.size(); i++) {
            Instant stableAt = incidents.get(i - 1).until().plus(MIN_INCIDENT_GAP);
            wrong += incidents.get(i).from().isBefore(stableAt) ? 1 : 0;
        }
        return wrong + countMissedOutages(incidents);
    }

    private long countMissedOutages(List<Period> incidents) {
        // The failed requests of each second, less four times the successful ones.
        Map<Long, Long> balance = new TreeMap<>();
        requests.forEach(
                request -> balance.merge(endOf(request).getEpochSecond(), request.hasFailed() ? 1L : -4L, Long::sum));
        long missed = 0;
        int down = 0;
        for (Map.Entry<Long, Long> second : balance.entrySet()) {
            down = second.getValue() > 0 ? down + 1 : 0;
            Instant at = Instant.ofEpochSecond(second.getKey());
            if (down == OUTAGE_SECONDS && incidents.stream().noneMatch(new Period(at, at)::isNear)) {
                missed++;
            }
        }
        return missed;
    }

    private Instant endOf(Request request) {
        return start.plus(request.sentAt()).plus(request.latency());
    }
}
