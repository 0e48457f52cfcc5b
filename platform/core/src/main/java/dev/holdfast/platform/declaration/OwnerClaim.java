package dev.holdfast.platform.declaration;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.web.Caller;
import java.util.Map;
import java.util.Optional;

/**
 * The query parameters with which a {@code PUT} request makes a set of manifests the {@linkplain Ownership owner} of the
 * resource.
 *
 * @param owner empty to leave the ownership as it is
 * @param takeOwnership whether to replace another owner
 */
public record OwnerClaim(Optional<String> owner, boolean takeOwnership) {

    public static final String OWNER_DESCRIPTION = """
            Names the set of manifests that declares the resource, and may prune it. Rejected with `owned-by-other` \
            if it has another owner. Without this parameter, the owner stays the same.""";

    public static final String TAKE_DESCRIPTION = "Lets `owner` replace another owner.";

    private static final ProblemType OWNED_BY_OTHER =
            ProblemType.of(409, "owned-by-other", "The resource has another owner");

    private enum OwnershipEvent implements JournalEventType {
        OWNER_CHANGED
    }

    /** @throws ProblemException with {@code validation-failed} if the owner is malformed */
    public OwnerClaim {
        if (owner.filter(name -> !name.matches("[-\\w./]{1,200}")).isPresent()) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED, "owner", "must be 1 to 200 letters, digits or any of . _ - /");
        }
    }

    /**
     * Records the owner of a resource that {@code change} has just declared.
     *
     * @throws ProblemException with {@code owned-by-other}, which rolls the declaration back
     */
    public void record(StateChange change, String kind, String id) {
        Optional<Ownership> current = owner.flatMap(_ -> change.resource(Ownership.TYPE, kind, id));
        if (owner.isEmpty() || current.map(Ownership::owner).equals(owner)) {
            return;
        }
        if (current.isPresent() && !takeOwnership) {
            throw ProblemException.ofField(
                    OWNED_BY_OTHER,
                    "owner",
                    "%s %s is owned by %s (got %s); declare it in one place, or move it with holdfast apply --take-ownership"
                            .formatted(kind, id, current.get().owner(), owner.get()));
        }
        String message = "The owner of " + kind + " " + id + " is now " + owner.get();
        change.record(
                JournalEntry.of(OwnershipEvent.OWNER_CHANGED, Caller.current().name(), message)
                        .with(Map.of("kind", kind, "id", id, "owner", owner.get())));
        Revision version = current.map(Ownership::version).orElse(Revision.NONE);
        change.put(Ownership.TYPE, new Ownership(kind, id, owner.get(), version));
    }
}
