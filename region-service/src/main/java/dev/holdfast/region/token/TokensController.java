package dev.holdfast.region.token;

import static dev.holdfast.region.request.DocumentMediaTypes.JSON;

import dev.holdfast.api.Page;
import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.Grant;
import dev.holdfast.api.access.TokenHolder;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.platform.access.StoredToken;
import dev.holdfast.platform.authentication.AccessSettings;
import dev.holdfast.platform.authentication.TokenDirectory;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.Pagination;
import dev.holdfast.region.request.ResourceResponses;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves {@code /api/v1/tokens}. */
@RestController
@RequestMapping("/api/v1/tokens")
@Tag(name = "Tokens")
class TokensController {

    private static final JournalEventType TOKEN_CREATED = () -> "TOKEN_CREATED";
    private static final JournalEventType TOKEN_REVOKED = () -> "TOKEN_REVOKED";

    private static final Duration MAX_LIFETIME = Duration.ofDays(3653);

    /** Every process reads all tokens again and again while one is in use. */
    private static final int MAX_TOKENS = 1000;

    private static final int VALUE_BYTES = 32;

    private final ClusterStateStore store;
    private final WriteExecutor writes;
    private final DocumentProcessor documents;
    private final AccessSettings configured;
    private final SecureRandom random = new SecureRandom();

    TokensController(
            ClusterStateStore store, WriteExecutor writes, DocumentProcessor documents, AccessSettings configured) {
        this.store = store;
        this.writes = writes;
        this.documents = documents;
        this.configured = configured;
    }

    @GetMapping
    @Operation(
            operationId = "listTokens",
            summary = "List tokens",
            description = "Includes expired tokens, but not those in the configuration. Sorted by ID.")
    Page<TokenView> list(
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            @RequestParam Optional<String> after) {
        return store.read(view -> {
            List<StoredToken> tokens = view.resources(StoredToken.TYPE);
            return Pagination.map(
                    Pagination.page(tokens, token -> token.holder().name(), after, limit),
                    token -> TokenView.of(token, view.now(), Optional.empty()));
        });
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getToken", summary = "Get a token")
    TokenView get(@PathVariable @Pattern(regexp = TokenRequest.ID) String id) {
        return store.read(view -> TokenView.of(require(view, id), view.now(), Optional.empty()));
    }

    @PostMapping(consumes = JSON, produces = JSON)
    @Operation(operationId = "createToken", summary = "Create a token", description = """
            Only this response contains the token's value, so it is never replayed for an `Idempotency-Key`. If it is \
            lost, revoke the token and create it again.""")
    @ApiResponse(responseCode = "201", description = "The new token")
    ResponseEntity<TokenView> create(@RequestBody TokenRequest body, WriteRequest request) {
        validate(body);
        byte[] bytes = new byte[VALUE_BYTES];
        random.nextBytes(bytes);
        String value = AcceptedToken.PREFIX + HexFormat.of().formatHex(bytes);
        StoredToken token = writes.executeWithoutReplay(request, change -> put(change, body, value));
        ResponseEntity.BodyBuilder response = ResponseEntity.created(URI.create("/api/v1/tokens/" + body.id()));
        if (request.dryRun()) {
            response.header(WriteRequest.DRY_RUN_HEADER, "true");
        }
        return response.body(
                TokenView.of(token, token.createdAt(), request.dryRun() ? Optional.empty() : Optional.of(value)));
    }

    @DeleteMapping("/{id}")
    @Operation(
            operationId = "revokeToken",
            summary = "Revoke a token",
            description = "Every gateway and service rejects it within 2 s.")
    @ApiResponse(responseCode = "204", description = "Revoked", content = @Content)
    ResponseEntity<?> revoke(@PathVariable @Pattern(regexp = TokenRequest.ID) String id, WriteRequest request) {
        return writes.execute(request, Optional.empty(), change -> {
            require(change, id);
            change.record(JournalEntry.of(TOKEN_REVOKED, Caller.current().name(), "Token " + id + " was revoked"));
            change.delete(StoredToken.TYPE, id);
            return ResourceResponses.noContent();
        });
    }

    private void validate(TokenRequest body) {
        Violations violations = documents.validate(body);
        violations.throwIfAny();
        if (configured.tokens().stream().anyMatch(token -> token.name().equals(body.id()))) {
            violations.add("id", "is the name of a configured token; choose another");
        }
        if (!Grant.SCOPES.containsAll(body.scopes())) {
            violations.add("scopes", "must be READ, OPERATE, ADMIN or HEARTBEAT; configure the tokens of processes");
        }
        if (body.clusterLabels().isEmpty() && !body.allow().equals(Allowances.DEFAULT)) {
            violations.add("allow", "applies only to a team's token; set clusterLabels, or remove it");
        }
        if (body.expiresIn().toSeconds() < 1 || body.expiresIn().compareTo(MAX_LIFETIME) > 0) {
            violations.add("expiresIn", "must be between 1s and " + MAX_LIFETIME.toDays() + "d");
        }
        violations.throwIfAny();
    }

    /** Replaces a token with the same ID if that has expired. */
    private static StoredToken put(StateChange change, TokenRequest body, String value) {
        Optional<StoredToken> existing = change.resource(StoredToken.TYPE, body.id());
        if (existing.filter(token -> !token.hasExpired(change.now())).isPresent()) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED, "id", "belongs to another token; revoke that, or choose another ID");
        }
        if (existing.isEmpty() && change.resources(StoredToken.TYPE).size() >= MAX_TOKENS) {
            throw new ProblemException(
                    ProblemCode.VALIDATION_FAILED, "There are already " + MAX_TOKENS + " tokens; revoke unused ones.");
        }
        StoredToken token = new StoredToken(
                TokenHolder.of(body.id(), body.scopes(), body.clusterLabels(), body.allow()),
                TokenDirectory.sha256(value),
                change.now(),
                Caller.current().name(),
                change.now().plus(body.expiresIn()).truncatedTo(ChronoUnit.SECONDS),
                existing.map(StoredToken::version).orElse(Revision.NONE));
        change.record(JournalEntry.of(TOKEN_CREATED, token.createdBy(), "Token " + body.id() + " was created")
                .with(Map.of(
                        "scopes",
                                body.scopes().stream().sorted().map(Enum::name).toList(),
                        "clusterLabels", body.clusterLabels(),
                        "expiresAt", token.expiresAt().toString())));
        return change.put(StoredToken.TYPE, token);
    }

    private static StoredToken require(StateView view, String id) {
        return view.resource(StoredToken.TYPE, id)
                .orElseThrow(
                        () -> new ProblemException(
                                ProblemCode.NOT_FOUND,
                                "Token " + id
                                        + " is not a stored token. To revoke a configured one, replace its hash in the configuration."));
    }
}
