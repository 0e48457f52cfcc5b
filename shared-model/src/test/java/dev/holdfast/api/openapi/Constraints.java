package dev.holdfast.api.openapi;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedType;
import java.util.List;
import java.util.Map;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import tools.jackson.databind.node.ObjectNode;

/** Adds the Bean Validation constraints that springdoc misses: those of durations and of type arguments. */
final class Constraints {

    static final String MIN_DURATION = "x-min-duration";
    static final String MAX_DURATION = "x-max-duration";

    private static final List<String> UNITS = List.of("d", "h", "m", "s", "ms", "ns");
    private static final Map<String, String> SIZE_KEYWORDS =
            Map.of("string", "Length", "array", "Items", "object", "Properties");

    private Constraints() {}

    static void add(ObjectNode schema, AnnotatedType type) {
        // The constraints of another type that is written as a string, such as a secret, do not apply to its text.
        String jsonType =
                type.getType() != String.class && Schemas.typeOf(schema).equals("string") ? "" : Schemas.typeOf(schema);
        for (Annotation annotation : type.getAnnotations()) {
            switch (annotation) {
                case Min min -> schema.put("minimum", min.value());
                case Max max -> schema.put("maximum", max.value());
                case Pattern pattern when jsonType.equals("string") -> schema.put("pattern", pattern.regexp());
                case Size size
                when SIZE_KEYWORDS.containsKey(jsonType) -> addSize(schema, SIZE_KEYWORDS.get(jsonType), size);
                case NotEmpty _
                when SIZE_KEYWORDS.containsKey(jsonType) -> schema.put("min" + SIZE_KEYWORDS.get(jsonType), 1);
                case DurationMin min ->
                    schema.put(
                            MIN_DURATION,
                            duration(min.days(), min.hours(), min.minutes(), min.seconds(), min.millis(), min.nanos()));
                case DurationMax max ->
                    schema.put(
                            MAX_DURATION,
                            duration(max.days(), max.hours(), max.minutes(), max.seconds(), max.millis(), max.nanos()));
                default -> {}
            }
        }
    }

    private static void addSize(ObjectNode schema, String keyword, Size size) {
        schema.remove("max" + keyword);
        if (schema.path("min" + keyword).asInt(0) == 0) {
            schema.remove("min" + keyword);
        }
        if (size.min() > 0) {
            schema.put("min" + keyword, size.min());
        }
        if (size.max() < Integer.MAX_VALUE) {
            schema.put("max" + keyword, size.max());
        }
    }

    /** Formats one amount for each of {@link #UNITS}. */
    private static String duration(long... amounts) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < amounts.length; i++) {
            if (amounts[i] != 0) {
                text.append(amounts[i]).append(UNITS.get(i));
            }
        }
        return text.isEmpty() ? "0s" : text.toString();
    }
}
