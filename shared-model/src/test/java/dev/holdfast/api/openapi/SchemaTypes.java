package dev.holdfast.api.openapi;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Relates the schemas that springdoc generates, which have fully qualified names, to Java types. */
final class SchemaTypes {

    /** The name of a type argument is appended to that of its generic type, with a capital first letter. */
    private static final Pattern QUALIFIED_NAME =
            Pattern.compile("[dD](ev\\.holdfast\\.[\\w.$]+?)(?=Dev\\.holdfast\\.|[^\\w.$]|$)");

    private SchemaTypes() {}

    /** Returns the type that a schema describes, without its type arguments. */
    static Class<?> typeOf(String qualifiedName) {
        Matcher name = QUALIFIED_NAME.matcher(qualifiedName);
        if (!name.lookingAt()) {
            throw new AssertionError(
                    "schema " + qualifiedName + " must be named after its record; remove its @Schema name");
        }
        return load(name.group(1));
    }

    /** Replaces each qualified name in a text with the name that the type has in the document. */
    static String shortenNames(String text) {
        return QUALIFIED_NAME.matcher(text).replaceAll(name -> nameOf(load(name.group(1))));
    }

    /**
     * Returns the name of a type's schema. A member of a record or an interface is prefixed with its name, as in
     * {@code ReplicationViewStandby}. A member of a class, such as a controller, is not.
     */
    static String nameOf(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        if (outer == null || outer.getSimpleName().endsWith("Controller")) {
            return type.getSimpleName();
        }
        return (outer.isRecord() || outer.isInterface() ? nameOf(outer) : "") + type.getSimpleName();
    }

    /** Returns the record component that a JSON property holds. */
    static Optional<RecordComponent> componentOf(Class<?> type, String property) {
        return Optional.ofNullable(type.getRecordComponents()).stream()
                .flatMap(Arrays::stream)
                .flatMap(component -> component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)
                        ? componentOf(component.getType(), property).stream()
                        : Optional.of(component)
                                .filter(_ -> propertyOf(component).equals(property))
                                .stream())
                .findFirst();
    }

    /** Visits a Java type with its schema, after the contents of an {@code Optional}, a collection or a map. */
    static void visit(ObjectNode schema, AnnotatedType type, BiConsumer<ObjectNode, AnnotatedType> visitor) {
        if (type instanceof AnnotatedParameterizedType generic) {
            Class<?> container = (Class<?>) ((ParameterizedType) generic.getType()).getRawType();
            JsonNode content = container == Optional.class
                    ? schema
                    : schema.path(Map.class.isAssignableFrom(container) ? "additionalProperties" : "items");
            if (content instanceof ObjectNode nested) {
                visit(nested, List.of(generic.getAnnotatedActualTypeArguments()).getLast(), visitor);
            }
        }
        visitor.accept(schema, type);
    }

    private static String propertyOf(RecordComponent component) {
        JsonProperty annotation = component.getAccessor().getAnnotation(JsonProperty.class);
        return annotation == null || annotation.value().isEmpty() ? component.getName() : annotation.value();
    }

    private static Class<?> load(String nameWithoutFirstLetter) {
        String name = "d" + nameWithoutFirstLetter.replaceAll("(?<=[A-Z]\\w{0,99})\\.", "\\$");
        return ClassUtils.resolveClassName(name, null);
    }
}
