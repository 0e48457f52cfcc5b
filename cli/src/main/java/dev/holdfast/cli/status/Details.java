package dev.holdfast.cli.status;

import dev.holdfast.cli.exit.CommandException;
import dev.holdfast.cli.exit.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds fields to a document from concurrent requests, any of which may fail. */
final class Details {

    private static final int CONCURRENT_REQUESTS = 8;

    private record Detail(ObjectNode parent, String name, Callable<JsonNode> request) {}

    private final List<Detail> details = new ArrayList<>();

    void add(ObjectNode parent, String name, Callable<JsonNode> request) {
        details.add(new Detail(parent, name, request));
    }

    /** Sets the fields that arrive in time, and returns the first error for each other field name. */
    Map<String, CommandException> load(Duration timeout) {
        ExecutorService executor = Executors.newFixedThreadPool(
                CONCURRENT_REQUESTS, Thread.ofPlatform().daemon().factory());
        Map<String, CommandException> failures = new LinkedHashMap<>();
        try {
            List<Future<JsonNode>> responses = executor.invokeAll(
                    details.stream().map(Detail::request).toList(), timeout.toMillis(), TimeUnit.MILLISECONDS);
            for (int index = 0; index < details.size(); index++) {
                Detail detail = details.get(index);
                Future<JsonNode> response = responses.get(index);
                switch (response.state()) {
                    case SUCCESS -> detail.parent().set(detail.name(), response.resultNow());
                    case FAILED ->
                        failures.putIfAbsent(
                                detail.name(),
                                response.exceptionNow() instanceof CommandException failure
                                        ? failure
                                        : new CommandException(
                                                ExitCode.INTERNAL,
                                                response.exceptionNow().toString(),
                                                response.exceptionNow()));
                    default ->
                        failures.putIfAbsent(
                                detail.name(),
                                new CommandException(
                                        ExitCode.UNAVAILABLE, "no response in " + timeout.toSeconds() + "s"));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERNAL, "interrupted", e);
        } finally {
            executor.shutdownNow();
        }

        return failures;
    }
}
