package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects all validation errors of one document, so that they are reported in a single response. */
public final class Violations {

    /** Caps the response size: a document of the maximum size can have an error on every line. */
    private static final int MAX_REPORTED = 100;

    private final List<FieldError> invalid = new ArrayList<>();
    private final Map<ProblemCode, List<FieldError>> conflicts = new EnumMap<>(ProblemCode.class);

    /** Records a field that is invalid regardless of other resources. */
    public void add(String field, String message) {
        invalid.add(new FieldError(field, message));
    }

    void addIf(boolean violated, String field, String message) {
        if (violated) {
            add(field, message);
        }
    }

    /** Records an error if the document contains an ID other than that in the request path. */
    public <T> void checkId(Optional<T> declared, T id) {
        if (declared.isPresent() && !declared.get().equals(id)) {
            add("id", "must match the ID in the request path, " + id + " (got " + declared.get() + ")");
        }
    }

    void checkAtMost(String field, Duration value, String boundName, Duration bound) {
        if (value.compareTo(bound) > 0) {
            add(field, "must not be longer than " + boundName + " (got " + value + ", limit " + bound + ")");
        }
    }

    /** Records a field that is valid by itself but conflicts with an existing resource. */
    public void addConflict(ProblemCode code, String field, String message) {
        conflicts.computeIfAbsent(code, any -> new ArrayList<>()).add(new FieldError(field, message));
    }

    /** Returns all errors, invalid fields before conflicts. */
    public List<FieldError> all() {
        return Stream.concat(invalid.stream(), conflicts.values().stream().flatMap(List::stream))
                .toList();
    }

    /**
     * Reports the collected errors, if there are any.
     *
     * @throws ProblemException with {@code validation-failed} if a field is invalid, or else with the code of the first
     *     conflict
     */
    public void throwIfAny() {
        List<FieldError> all = all();
        if (all.isEmpty()) {
            return;
        }
        ProblemCode code = invalid.isEmpty() ? conflicts.keySet().iterator().next() : ProblemCode.VALIDATION_FAILED;
        throw new ProblemException(
                code, summarize(all), all.stream().limit(MAX_REPORTED).toList());
    }

    private static String summarize(List<FieldError> all) {
        if (all.size() == 1) {
            return all.getFirst().field() + ": " + all.getFirst().message();
        }
        return all.size() > MAX_REPORTED
                ? all.size() + " fields are invalid; errors lists the first " + MAX_REPORTED + "."
                : all.size() + " fields are invalid; see errors.";
    }
}
