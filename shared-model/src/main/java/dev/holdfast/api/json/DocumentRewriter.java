package dev.holdfast.api.json;

import dev.holdfast.model.id.Identity;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.util.NameTransformer;

/**
 * Rewrites a stored document without losing what a later version of Holdfast added to it (ADR 59). Thread-safe.
 *
 * <p>This is a three-way merge of the <i>stored</i> tree, the <i>known</i> tree, which is the stored one as this version
 * reads it, and the <i>next</i> tree. Whatever did not change stays as it was stored. A changed object keeps its unknown
 * fields unless its {@code type} or its {@link Identity} changed. List items are matched by content, and then by
 * identity, but never by position.
 */
public final class DocumentRewriter {

    private static final Logger log = LoggerFactory.getLogger(DocumentRewriter.class);

    /** Starts the names of the copies of identifying fields. No stored name contains NUL. */
    private static final String IDENTITY_PREFIX = "\0";

    private static final String SUBTYPE_FIELD = "type";

    /** The index of an item that is not in the stored list. */
    private static final int NO_ORIGIN = -1;

    private final JsonMapper mapper;
    private final ObjectReader strict;
    private final JsonMapper identifying;

    /** Creates a rewriter for the documents of a {@link HoldfastJson#tolerantMapper() tolerant mapper}. */
    public DocumentRewriter(JsonMapper mapper) {
        this.mapper = mapper;
        this.strict = mapper.reader()
                .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .without(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE);
        this.identifying = mapper.rebuild()
                .addModule(new SimpleModule("holdfast-identities").setSerializerModifier(new IdentityCopier()))
                .build();
    }

    /**
     * Returns the JSON that replaces {@code stored}: the value, and the unknown fields that still apply to it.
     *
     * @throws JacksonException if this version cannot read {@code stored}, which must then not be overwritten
     */
    public <T> String rewrite(String stored, T value, Class<T> type) {
        String plain = mapper.writeValueAsString(value);
        if (isFullyKnown(stored, type)) {
            return plain;
        }
        String merged = mapper.writeValueAsString(merge(
                mapper.readTree(stored),
                identifying.valueToTree(mapper.readValue(stored, type)),
                identifying.valueToTree(value)));
        if (Objects.deepEquals(mapper.readValue(merged, type), mapper.readValue(plain, type))) {
            return merged;
        }
        // Possible only if a constructor reorders items or discards a field. The known fields take precedence.
        log.warn("Dropping the unknown fields of a stored {}, which would change its value", type.getSimpleName());
        return plain;
    }

    private boolean isFullyKnown(String stored, Class<?> type) {
        try {
            strict.forType(type).readValue(stored);
            return true;
        } catch (DatabindException _) {
            return false;
        }
    }

    private JsonNode merge(JsonNode stored, JsonNode known, JsonNode next) {
        if (known.equals(next) && !stored.isMissingNode()) {
            return stored;
        }
        if (next.isObject()) {
            boolean isSameObject = identityOf(known).equals(identityOf(next))
                    && known.path(SUBTYPE_FIELD).equals(next.path(SUBTYPE_FIELD));
            return mergeFields(isSameObject ? stored : mapper.missingNode(), known, next);
        }
        return next.isArray() ? mergeItems(stored, known, next) : next;
    }

    private JsonNode mergeFields(JsonNode stored, JsonNode known, JsonNode next) {
        ObjectNode merged = mapper.createObjectNode();
        next.forEachEntry((name, field) -> {
            if (!name.startsWith(IDENTITY_PREFIX)) {
                merged.set(name, merge(stored.path(name), known.path(name), field));
            }
        });
        stored.forEachEntry((name, field) -> {
            if (!known.has(name)) {
                merged.putIfAbsent(name, field);
            }
        });
        return merged;
    }

    private JsonNode mergeItems(JsonNode stored, JsonNode known, JsonNode next) {
        // Only objects have unknown fields. A set of scalars is also read in another order than it was stored.
        Set<Integer> unmatched = new TreeSet<>();
        IntStream.range(0, known.size())
                .filter(index -> known.path(index).isObject())
                .forEach(unmatched::add);
        int[] origins = new int[next.size()];
        for (int index = 0; index < origins.length; index++) {
            JsonNode item = next.get(index);
            origins[index] = unmatched.stream()
                    .filter(origin -> known.get(origin).equals(item))
                    .findFirst()
                    .orElse(NO_ORIGIN);
            unmatched.remove(origins[index]);
        }
        ArrayNode merged = mapper.createArrayNode();
        for (int index = 0; index < origins.length; index++) {
            Map<String, JsonNode> identity = identityOf(next.get(index));
            if (origins[index] == NO_ORIGIN && !identity.isEmpty()) {
                List<Integer> candidates = unmatched.stream()
                        .filter(origin -> identityOf(known.get(origin)).equals(identity))
                        .toList();
                origins[index] = candidates.size() == 1 ? candidates.getFirst() : NO_ORIGIN;
                unmatched.remove(origins[index]);
            }
            merged.add(merge(stored.path(origins[index]), known.path(origins[index]), next.get(index)));
        }
        return merged;
    }

    private static Map<String, JsonNode> identityOf(JsonNode object) {
        Map<String, JsonNode> identity = new HashMap<>();
        object.forEachEntry((name, field) -> {
            if (name.startsWith(IDENTITY_PREFIX)) {
                identity.put(name, field);
            }
        });
        return identity;
    }

    /** Writes each identifying field a second time, so that the merge can work on trees alone. */
    private static final class IdentityCopier extends ValueSerializerModifier {

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
            if (!bean.getBeanClass().isRecord()) {
                return properties;
            }
            List<String> names = Arrays.stream(bean.getBeanClass().getRecordComponents())
                    .filter(component -> component.isAnnotationPresent(Identity.class))
                    .map(RecordComponent::getName)
                    .toList();
            List<BeanPropertyWriter> all = new ArrayList<>(properties);
            properties.stream()
                    .filter(property -> names.contains(property.getMember().getName()))
                    .forEach(property ->
                            all.add(property.rename(NameTransformer.simpleTransformer(IDENTITY_PREFIX, ""))));
            return all;
        }
    }
}
