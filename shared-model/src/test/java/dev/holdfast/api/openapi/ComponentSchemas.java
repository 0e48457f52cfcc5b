package dev.holdfast.api.openapi;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.holdfast.testing.reference.Javadoc;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Completes the schemas that springdoc generates with what it does not read from the Java types. Single use. */
final class ComponentSchemas {

    static final String PREFIX = "#/components/schemas/";

    /** The type of a request that lacks the discriminator. Generators need it to be required in the document. */
    static final String DEFAULT_TYPE = "x-default-type";

    private final ObjectNode document;
    private final Map<String, Class<?>> types = new TreeMap<>();
    private final Set<String> errors;

    /**
     * @param json the document that springdoc generates
     * @param errors receives what is missing
     */
    ComponentSchemas(String json, Set<String> errors) {
        this.errors = errors;
        for (String name :
                JsonMapper.shared().readTree(json).at("/components/schemas").propertyNames()) {
            String shortName = SchemaTypes.shortenNames(name);
            if (types.put(shortName, SchemaTypes.typeOf(name)) != null) {
                errors.add("two types have a schema named " + shortName + "; rename one of them");
            }
        }
        document = (ObjectNode) JsonMapper.shared().readTree(SchemaTypes.shortenNames(json));
    }

    /** Returns the whole document, with short schema names and completed schemas. */
    ObjectNode complete() {
        types.forEach((name, type) -> {
            if (type.isSealed() && type.isAnnotationPresent(JsonTypeInfo.class)) {
                defineAlternatives(name, type);
            }
        });
        IdentityHashMap<ObjectNode, RecordComponent> fields = new IdentityHashMap<>();
        types.forEach((name, type) -> schema(name).path("properties").forEachEntry((property, schema) -> {
            Optional<RecordComponent> component = SchemaTypes.componentOf(type, property);
            component.ifPresent(found -> fields.put((ObjectNode) schema, found));
            if (component.isEmpty() && !schema.has("description")) {
                errors.add(type.getName() + " has no record component for " + property + "; add @JsonIgnore");
            }
        }));
        Map<Class<?>, Javadoc> javadoc = Javadoc.read(Stream.concat(
                        types.values().stream(), fields.values().stream().map(RecordComponent::getDeclaringRecord))
                .toList());
        types.forEach((name, type) -> schema(name)
                .put("description", Objects.requireNonNull(javadoc.get(type)).summary()));
        fields.forEach((schema, component) ->
                describe(schema, component, Objects.requireNonNull(javadoc.get(component.getDeclaringRecord()))));
        types.forEach((name, type) -> errors.addAll(DocumentedDefaults.findWrong(type, schema(name))));
        document.findParents("pattern").forEach(ComponentSchemas::anchorPattern);
        return document;
    }

    /** Bean Validation matches the whole value, but JSON Schema searches it. */
    private static void anchorPattern(JsonNode schema) {
        String pattern = schema.path("pattern").asString();
        ((ObjectNode) schema).put("pattern", "^" + (pattern.contains("|") ? "(?:" + pattern + ")" : pattern) + "$");
    }

    private ObjectNode schema(String name) {
        return (ObjectNode) document.requiredAt("/components/schemas/" + name);
    }

    private void describe(ObjectNode schema, RecordComponent component, Javadoc javadoc) {
        SchemaTypes.visit(schema, component.getAnnotatedType(), (part, type) -> {
            Constraints.add(part, type);
            // Generators would name an inline union after the first field that uses it.
            if (part.has("oneOf") && type.getType() instanceof Class<?> union) {
                String name = SchemaTypes.nameOf(union);
                document.withObject("/components/schemas/" + name).set("oneOf", part.get("oneOf"));
                part.removeAll().put("$ref", PREFIX + name);
            }
        });
        String description = javadoc.param(component.getName());
        if (description.isEmpty()) {
            errors.add(component.getDeclaringRecord().getName() + " lacks a @param for " + component.getName());
        }
        schema.put("description", description);
    }

    /**
     * Turns a sealed type into one {@code oneOf} with a discriminator mapping. springdoc instead lets each subtype extend
     * the parent with {@code allOf}, and repeats the list of subtypes wherever the parent is used.
     */
    private void defineAlternatives(String name, Class<?> type) {
        JsonTypeInfo info = type.getAnnotation(JsonTypeInfo.class);
        ObjectNode parent = schema(name);
        Map<String, String> mapping = new LinkedHashMap<>();
        List<Class<?>> family = withSubtypes(type).distinct().toList();
        for (Class<?> subtype : family.stream().filter(Class::isRecord).toList()) {
            String id = typeId(type, subtype);
            mapping.put(id, PREFIX + SchemaTypes.nameOf(subtype));
            flatten(schema(SchemaTypes.nameOf(subtype)), info.property(), id);
        }
        for (Class<?> supertype : family.stream().filter(Class::isInterface).toList()) {
            document.withObject("/components/schemas/" + SchemaTypes.nameOf(supertype))
                    .removeAll();
        }
        List<String> members = family.stream()
                .map(member -> PREFIX + SchemaTypes.nameOf(member))
                .toList();
        for (JsonNode user : document.findParents("oneOf")) {
            if (user.path("oneOf")
                    .valueStream()
                    .allMatch(each -> members.contains(each.path("$ref").asString("")))) {
                ((ObjectNode) user).removeAll().put("$ref", PREFIX + name);
            }
        }
        ArrayNode alternatives = parent.putArray("oneOf");
        ObjectNode references = parent.putObject("discriminator")
                .put("propertyName", info.property())
                .putObject("mapping");
        mapping.forEach((id, reference) -> {
            alternatives.addObject().put("$ref", reference);
            references.put(id, reference);
        });
        if (info.defaultImpl() != JsonTypeInfo.class) {
            parent.put(DEFAULT_TYPE, typeId(type, info.defaultImpl()));
        }
    }

    /** Replaces {@code allOf} with the properties of its parts, preceded by a discriminator that has a single value. */
    private void flatten(ObjectNode subtype, String discriminator, String id) {
        List<JsonNode> parts = partsOf(subtype.deepCopy()).toList();
        ObjectNode properties = subtype.removeAll().put("type", "object").putObject("properties");
        ObjectNode selector = properties.putObject(discriminator).put("type", "string");
        selector.putArray("enum").add(id);
        // The default lets a generated class set its own discriminator.
        selector.put("default", id).put("description", "Selects this type.");
        parts.forEach(part -> part.path("properties").forEachEntry(properties::putIfAbsent));
        Stream.concat(
                        Stream.of(discriminator),
                        parts.stream()
                                .flatMap(part -> part.path("required").valueStream())
                                .map(JsonNode::asString))
                .distinct()
                .forEach(property -> subtype.withArrayProperty("required").add(property));
    }

    private Stream<JsonNode> partsOf(JsonNode schema) {
        return Stream.concat(
                schema.path("allOf")
                        .valueStream()
                        .flatMap(part -> partsOf(Schemas.resolve(document, part).deepCopy())),
                Stream.of(schema));
    }

    private static Stream<Class<?>> withSubtypes(Class<?> type) {
        Stream<Class<?>> subtypes = type.isSealed() ? Arrays.stream(type.getPermittedSubclasses()) : Stream.empty();
        return Stream.concat(Stream.of(type), subtypes.flatMap(ComponentSchemas::withSubtypes));
    }

    private static String typeId(Class<?> parent, Class<?> subtype) {
        return Stream.ofNullable(parent.getAnnotation(JsonSubTypes.class))
                .flatMap(subtypes -> Arrays.stream(subtypes.value()))
                .filter(entry -> entry.value() == subtype && !entry.name().isEmpty())
                .map(JsonSubTypes.Type::name)
                .findFirst()
                .or(() -> Optional.ofNullable(subtype.getAnnotation(JsonTypeName.class))
                        .map(JsonTypeName::value))
                .orElseThrow(() -> new AssertionError(subtype + " needs a name in @JsonSubTypes or @JsonTypeName"));
    }
}
