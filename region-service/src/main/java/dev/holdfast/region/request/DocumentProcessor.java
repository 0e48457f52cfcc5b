package dev.holdfast.region.request;

import dev.holdfast.api.problem.DocumentProblems;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.region.declaration.DocumentDiff;
import dev.holdfast.region.declaration.TextValidator;
import dev.holdfast.region.declaration.Violations;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.Validator;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Validates request documents, applies merge patches to them, and converts them to maps. */
@Component
public final class DocumentProcessor {

    private static final TypeReference<Map<String, Object>> FIELD_MAP_TYPE = new TypeReference<>() {};

    private final Validator validator;
    private final JsonMapper mapper;
    private final SecretFiles files;

    public DocumentProcessor(Validator validator, JsonMapper mapper, SecretFiles files) {
        this.validator = validator;
        this.mapper = mapper;
        this.files = files;
    }

    /** Runs Bean Validation and returns all field-level violations. */
    public Violations validate(Object document) {
        Violations violations = new Violations();
        validator.validate(document).stream()
                .map(violation -> new FieldError(fieldPath(violation), violation.getMessage()))
                .sorted(Comparator.comparing(FieldError::field).thenComparing(FieldError::message))
                .forEach(error -> violations.add(error.field(), error.message()));
        return violations;
    }

    /**
     * Returns the declaration with each mask replaced by the stored secret. Adds a violation for each mask that cannot
     * be replaced, and for each new reference to an unusable file.
     */
    public <T> T keepSecrets(T declared, Optional<? extends T> stored, Violations violations) {
        files.checkReferences(declared, stored, violations::add);
        return SecretFields.keep(declared, stored, violations::add);
    }

    /**
     * Applies a JSON merge patch, and masks the secrets that it omits.
     *
     * @throws ProblemException with {@code unknown-field}, {@code invalid-value} or {@code malformed-document} if the
     *     result cannot be deserialized
     */
    public <T> T applyPatch(T declaration, JsonNode patch, Class<T> type) {
        try {
            T patched = mapper.treeToValue(MergePatch.apply(mapper.valueToTree(declaration), patch), type);
            if (patched == null) {
                throw ProblemException.ofField(
                        ProblemCode.INVALID_VALUE,
                        "(document)",
                        "must be a JSON object that contains the fields to change");
            }
            return patched;
        } catch (JacksonException e) {
            throw DocumentProblems.of(e);
        }
    }

    /** Returns the serialized fields of the document as a map. */
    public Map<String, Object> toFieldMap(Object document) {
        return mapper.convertValue(document, FIELD_MAP_TYPE);
    }

    /** Returns the fields that differ, with secrets masked. {@code before} is empty for a new resource. */
    public Map<String, Object> diff(Optional<?> before, Object after) {
        Map<String, Object> changes =
                DocumentDiff.between(before.map(this::toFieldMap).orElse(Map.of()), toFieldMap(after));
        for (SecretFields.Field field : SecretFields.of(after, before)) {
            if (field.secret().file().isEmpty()
                    && field.stored()
                            .filter(old -> old.file().isEmpty() && !old.equals(field.secret()))
                            .isPresent()) {
                changes.put(field.path(), Map.of("to", Secret.MASK.toString()));
            }
        }
        return changes;
    }

    private static String fieldPath(ConstraintViolation<?> violation) {
        StringBuilder path = new StringBuilder();
        for (Path.Node node : violation.getPropertyPath()) {
            if (node.isInIterable()) {
                Object indexOrKey = node.getIndex() != null ? node.getIndex() : node.getKey();
                path.append('[')
                        .append(TextValidator.quoteKey(String.valueOf(indexOrKey)))
                        .append(']');
            }
            if (node.getKind() == ElementKind.PROPERTY) {
                path.append(path.isEmpty() ? "" : ".").append(node.getName());
            }
        }
        return path.toString();
    }
}
