package dev.holdfast.health.alert.api;

import static java.util.Objects.requireNonNull;

import dev.holdfast.api.Page;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.health.alert.delivery.Receivers;
import dev.holdfast.health.alert.state.AlertSettings;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows and tests the receivers of alerts. */
@RestController
@RequestMapping(path = "/api/v1/receivers", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Alerts")
record ReceiversController(Receivers receivers, ReplicaReports reports) {

    private static final ProblemType NOT_FOUND = ProblemType.of(404, "receiver-not-found", "No such receiver");

    /** The result of the last delivery. */
    enum DeliveryState {
        DELIVERED,
        FAILING,
        UNKNOWN
    }

    /**
     * A receiver of alerts.
     *
     * @param id name of the receiver
     * @param type protocol
     * @param state result of the last delivery. {@code UNKNOWN} if the replica that serves the receiver has sent nothing.
     * @param error why the delivery failed. Absent unless it did.
     */
    record ReceiverView(String id, AlertSettings.ReceiverType type, DeliveryState state, Optional<String> error) {}

    @GetMapping
    @Operation(
            operationId = "listReceivers",
            summary = "List receivers",
            description = "Returns all receivers on one page.")
    Page<ReceiverView> list() {
        Map<String, Signal> results = new HashMap<>();
        reports.current().stream()
                .flatMap(report -> report.signals().stream())
                .filter(signal -> signal.rule() == AlertType.RECEIVER_FAILING)
                .forEach(signal -> results.put(signal.labels().getOrDefault(Signal.COMPONENT, ""), signal));
        return new Page<>(
                receivers.settings().receivers().keySet().stream()
                        .sorted()
                        .map(id -> {
                            Optional<Signal> result = Optional.ofNullable(results.get(id));
                            return toView(
                                    id,
                                    result.isPresent(),
                                    result.filter(signal -> signal.value() > 0).map(Signal::summary));
                        })
                        .toList(),
                Optional.empty());
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getReceiver", summary = "Get a receiver")
    ReceiverView get(@PathVariable String id) {
        return list().items().stream()
                .filter(receiver -> receiver.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(NOT_FOUND, "There is no receiver with this name."));
    }

    @PostMapping("/{id}/test")
    @Operation(operationId = "testReceiver", summary = "Send a test notification", description = """
            Sends a warning that fires and resolves at once, and returns the result of that delivery.""")
    ReceiverView test(@PathVariable String id, WriteRequest request) throws InterruptedException {
        ReceiverView receiver = get(id);
        return request.dryRun()
                ? receiver
                : toView(id, true, receivers.sendTest(id, Caller.current().name()));
    }

    private ReceiverView toView(String id, boolean attempted, Optional<String> error) {
        DeliveryState result = error.isPresent() ? DeliveryState.FAILING : DeliveryState.DELIVERED;
        return new ReceiverView(
                id,
                requireNonNull(receivers.settings().receivers().get(id)).type(),
                attempted ? result : DeliveryState.UNKNOWN,
                error);
    }
}
