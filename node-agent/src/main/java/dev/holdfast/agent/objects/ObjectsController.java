package dev.holdfast.agent.objects;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.api.agent.ObjectsApi;
import dev.holdfast.api.agent.ObjectsRequest;
import dev.holdfast.api.agent.ObjectsResponse;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.sql.SQLException;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Implements {@link ObjectsApi}. Passwords are kept only in memory. */
@RestController
@RequestMapping(path = "/api/v1/agent", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Agent", description = "Agent of a PostgreSQL node, called by failover-service")
class ObjectsController {

    private static final String TASK = "apply the declared objects";

    private final CommandExecutor executor;
    private final PostgresEngine engine;
    private final HbaApplier hba;
    private final RoleApplier roles = new RoleApplier();
    private final Lock running = new ReentrantLock();

    ObjectsController(CommandExecutor executor, PostgresEngine engine) {
        this.executor = executor;
        this.engine = engine;
        this.hba = new HbaApplier(engine.localServer(), executor);
    }

    @PutMapping("/objects")
    @Operation(
            summary = "Apply the declared objects",
            description = "Replaces the declared `pg_hba.conf` records. A primary also creates and corrects roles,"
                    + " databases and extensions. Nothing is dropped.")
    ObjectsResponse apply(@Valid @RequestBody ObjectsRequest request) throws InterruptedException {
        executor.record().requireNode(request.cluster(), request.node());
        if (!running.tryLock()) {
            return ObjectsResponse.notYet("an earlier request is still being applied");
        }
        try {
            ObjectsResponse response = applyAll(request);
            if (!response.errors().isEmpty()) {
                engine.problems().recordFailure(TASK, String.join("; ", response.errors()));
            } else if (response.pending().isEmpty()) {
                engine.problems().clear(TASK);
            }
            return response;
        } finally {
            running.unlock();
        }
    }

    private ObjectsResponse applyAll(ObjectsRequest request) throws InterruptedException {
        Findings findings = new Findings();
        request.initdb().flatMap(engine::initdbError).ifPresent(error -> findings.reject("initdb", error));
        AgentRecord record = executor.record();
        if (record.assignment().isEmpty()
                || record.fenced().isPresent()
                || !engine.localServer().isReady()) {
            findings.defer("its server is not running as a member of the cluster");
            return findings.toResponse();
        }
        try {
            if (!request.roles().isEmpty() || !request.databases().isEmpty()) {
                if (record.servesAsPrimary() && !engine.queries().areClientsBlocked()) {
                    applyToCatalog(request, findings);
                } else {
                    findings.defer("its server does not accept writes");
                }
            }
            hba.apply(request.hba(), findings);
        } catch (PostgresException | SQLException e) {
            findings.defer(String.valueOf(e.getMessage()));
        }
        return findings.toResponse();
    }

    private void applyToCatalog(ObjectsRequest request, Findings findings) throws SQLException {
        PostgresClient client = engine.localServer().sqlClient();
        try (AdminSession session = AdminSession.open(client, "postgres")) {
            roles.apply(session, request.roles(), findings);
            // A database would be rejected for an owner whose creation is only delayed.
            if (!findings.isPending()) {
                new TreeMap<>(request.databases())
                        .forEach((name, database) -> DatabaseApplier.apply(client, session, name, database, findings));
            }
        }
    }
}
