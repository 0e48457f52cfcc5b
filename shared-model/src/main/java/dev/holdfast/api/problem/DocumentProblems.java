package dev.holdfast.api.problem;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.model.secret.SecretUrl;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;

/** Converts Jackson errors to problems that name the field and the remedy. */
public final class DocumentProblems {

    private static final int MAX_QUOTED_LENGTH = 80;

    /** Matches exception names in parser messages, which are of no use to the author of a document. */
    private static final Pattern EXCEPTION_NAME = Pattern.compile("\\(?([a-z]\\w*\\.)+[A-Z]\\w*Exception\\)?:?\\s*");

    /** Matches where the JSON and YAML parsers quote an unquoted value, which may be a secret. */
    private static final Pattern QUOTED_VALUE = Pattern.compile("(Unrecognized token) '[^']*'|(undefined alias) .*");

    /** Matches names that need no quotes in a path. Other names could be invisible or have an ambiguous end. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}\\p{N}_$/:@-]+");

    private DocumentProblems() {}

    /** Returns the problem for {@code e}: a malformed document, an unknown field, or an invalid value. */
    public static ProblemException of(JacksonException e) {
        return switch (e) {
            case UnrecognizedPropertyException unknown -> unknownField(unknown);
            case InvalidTypeIdException invalid when invalid.getTypeId() != null -> unknownType(invalid);
            case ValueInstantiationException rejected ->
                ProblemException.ofField(ProblemCode.INVALID_VALUE, fieldPath(rejected), rejectionMessage(rejected));
            case MismatchedInputException mismatch ->
                ProblemException.ofField(
                        ProblemCode.INVALID_VALUE,
                        fieldPath(mismatch),
                        mismatch.getPath().isEmpty()
                                ? "must be a single object without trailing content"
                                : expectedTypeMessage(mismatch.getTargetType()));
            case DatabindException other
            when !other.getPath().isEmpty() ->
                ProblemException.ofField(ProblemCode.INVALID_VALUE, fieldPath(other), "has an invalid format");
            default -> ProblemException.ofField(ProblemCode.MALFORMED_DOCUMENT, fieldPath(e), malformedMessage(e));
        };
    }

    private static ProblemException unknownType(InvalidTypeIdException e) {
        Class<?> base = e.getBaseType().getRawClass();
        String field = (e.getPath().isEmpty() ? "" : fieldPath(e) + ".")
                + base.getAnnotation(JsonTypeInfo.class).property();
        return ProblemException.ofField(
                ProblemCode.INVALID_VALUE,
                field,
                "must be one of " + join(subtypes(base).map(JsonSubTypes.Type::name)));
    }

    /** Returns the subtypes that the nearest annotated supertype lists; none if the type is not polymorphic. */
    private static Stream<JsonSubTypes.Type> subtypes(Class<?> type) {
        JsonSubTypes listed = AnnotationUtils.findAnnotation(type, JsonSubTypes.class);
        return listed == null ? Stream.empty() : Arrays.stream(listed.value());
    }

    private static ProblemException unknownField(UnrecognizedPropertyException e) {
        String otherTypes = join(subtypes(e.getReferringClass())
                .filter(subtype -> Arrays.stream(subtype.value().getRecordComponents())
                        .anyMatch(field -> field.getName().equals(e.getPropertyName())))
                .map(JsonSubTypes.Type::name));
        if (!otherTypes.isEmpty()) {
            return ProblemException.ofField(
                    ProblemCode.UNKNOWN_FIELD,
                    fieldPath(e),
                    "applies only to type " + otherTypes + "; change the type, or remove this field");
        }
        JsonTypeInfo typeInfo = AnnotationUtils.findAnnotation(e.getReferringClass(), JsonTypeInfo.class);
        Stream<?> declared = Stream.ofNullable(e.getKnownPropertyIds()).flatMap(Collection::stream);
        Stream<?> fields = Stream.concat(declared, Stream.ofNullable(typeInfo).map(JsonTypeInfo::property));
        String names = join(fields.map(String::valueOf).distinct().sorted());
        String known = names.isEmpty() ? "no fields are allowed here" : "allowed fields: " + names;
        return ProblemException.ofField(ProblemCode.UNKNOWN_FIELD, fieldPath(e), "is not a known field; " + known);
    }

    private static String rejectionMessage(ValueInstantiationException e) {
        for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof IllegalArgumentException && cause.getMessage() != null) {
                return cause.getMessage();
            }
        }
        return expectedTypeMessage(e.getType() == null ? null : e.getType().getRawClass());
    }

    private static String expectedTypeMessage(@Nullable Class<?> type) {
        if (type == null) {
            return "has the wrong type";
        }
        if (type == Duration.class) {
            return "must be a number and a unit, such as \"500ms\", \"2s\" or \"5m\"";
        }
        if (type == Instant.class) {
            return "must be an RFC 3339 time, such as \"2026-12-24T09:30:00Z\"";
        }
        if (type.isEnum()) {
            return "must be one of " + join(Arrays.stream(type.getEnumConstants()));
        }
        if (type == Integer.class || type == int.class || type == Long.class || type == long.class) {
            return "must be an integer";
        }
        if (Number.class.isAssignableFrom(type) || type == double.class) {
            return "must be a number";
        }
        if (type == Boolean.class || type == boolean.class) {
            return "must be true or false";
        }
        if (Collection.class.isAssignableFrom(type)) {
            return "must be a list";
        }
        if ((type.isRecord() && type.getRecordComponents().length > 1 && type != SecretUrl.class)
                || Map.class.isAssignableFrom(type)) {
            return "must be an object";
        }
        return "must be a string";
    }

    private static String malformedMessage(JacksonException e) {
        TokenStreamLocation at = e.getLocation();
        String location = at == null || at.getLineNr() < 1
                ? ""
                : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
        String firstLine =
                String.valueOf(e.getOriginalMessage()).lines().findFirst().orElse("");
        String reason = QUOTED_VALUE
                .matcher(EXCEPTION_NAME.matcher(firstLine).replaceAll(""))
                .replaceAll("$1$2");
        return "is not valid JSON or YAML for the declared content type" + location + ": " + truncate(reason);
    }

    private static String join(Stream<?> values) {
        return values.map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static String truncate(String text) {
        return text.length() <= MAX_QUOTED_LENGTH ? text : text.substring(0, MAX_QUOTED_LENGTH) + "…";
    }

    /** Returns the path of the field, such as {@code nodes[2].address}, or {@code (document)} for the root. */
    private static String fieldPath(JacksonException e) {
        List<JacksonException.Reference> references = e.getPath();
        StringBuilder path = new StringBuilder();
        for (JacksonException.Reference reference : references) {
            if (reference.getPropertyName() == null) {
                path.append('[').append(reference.getIndex()).append(']');
            } else {
                path.append(path.isEmpty() ? "" : ".").append(formatName(reference.getPropertyName()));
            }
        }
        return path.isEmpty() ? "(document)" : path.toString();
    }

    private static String formatName(String property) {
        if (PLAIN_NAME.matcher(property).matches()) {
            return truncate(property);
        }
        return "\"" + new String(JsonStringEncoder.getInstance().quoteAsCharArray(truncate(property))) + "\"";
    }
}
