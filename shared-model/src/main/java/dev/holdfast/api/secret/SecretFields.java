package dev.holdfast.api.secret;

import dev.holdfast.api.VisibleText;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretNotation;
import dev.holdfast.model.secret.SecretScope;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the secrets of a document, which is a tree of records, lists, maps and optionals, and pairs each with the secret
 * that it replaces in the stored document. {@link SecretScope} describes the pairing. A document may contain nulls.
 */
public final class SecretFields {

    private static final int MAX_QUOTED_KEY = 63;

    private static final List<Function<Object, Optional<?>>> IDENTITIES = List.of(
            item -> Optional.of(map(item, secret -> Secret.of(secret.toString()))),
            item -> Optional.of(map(item, _ -> Secret.MASK)),
            SecretFields::keyOf);

    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            Arrays.stream(components).forEach(field -> field.getAccessor().setAccessible(true));
            return components;
        }
    };

    /**
     * A secret in a document.
     *
     * @param path such as {@code hooks[0].authorization}
     * @param stored its counterpart in the stored document
     * @param redirected whether it has a recipient that its counterpart lacks
     */
    public record Field(String path, Secret secret, Optional<Secret> stored, boolean redirected) {}

    private final Function<Field, Secret> replacement;

    private SecretFields(Function<Field, Secret> replacement) {
        this.replacement = replacement;
    }

    /**
     * Returns the declared document with each mask replaced by the stored secret.
     *
     * @param errors receives the path and a message for each mask that remains
     */
    public static <T> T keep(T declared, Optional<? extends T> stored, BiConsumer<String, String> errors) {
        return replace(declared, stored, field -> {
            if (!field.secret().isMask()) {
                return field.secret();
            }
            if (field.stored().isPresent() && !field.redirected()) {
                return field.stored().get();
            }
            String reason = field.stored().isEmpty()
                    ? "no secret is stored for this field, or its list item cannot be identified"
                    : "the stored secret would be sent to another URL or server";
            errors.accept(
                    field.path(), "the masked value cannot be reused because " + reason + "; send the full secret");
            return field.secret();
        });
    }

    /** Returns the secrets of the document in the order of its fields. */
    public static List<Field> of(Object document, Optional<?> stored) {
        List<Field> fields = new ArrayList<>();
        replace(document, stored, field -> {
            fields.add(field);
            return field.secret();
        });
        return fields;
    }

    /** Returns a copy with each secret replaced, or the document itself if nothing changes. */
    public static <T> T map(T document, UnaryOperator<Secret> replacement) {
        return replace(document, Optional.empty(), field -> replacement.apply(field.secret()));
    }

    @SuppressWarnings("unchecked") // Each part is replaced with one of the same type.
    private static <T> T replace(T document, Optional<?> stored, Function<Field, Secret> replacement) {
        return (T) new SecretFields(replacement).visit("", document, stored, false);
    }

    private Object visit(String path, Object value, Optional<?> stored, boolean redirected) {
        Object result = switch (value) {
            case Secret secret -> replacement.apply(new Field(path, secret, as(Secret.class, stored), redirected));
            case Optional<?> optional -> optional.map(present -> visit(path, present, stored, redirected));
            case List<?> list -> visitList(path, list, stored, redirected);
            case Map<?, ?> map -> visitMap(path, map, stored, redirected);
            case Record record -> visitRecord(path, record, as(record.getClass(), stored));
            default -> value;
        };
        return result.equals(value) ? value : result;
    }

    private Object visitList(String path, List<?> list, Optional<?> stored, boolean redirected) {
        Map<Integer, Object> counterparts =
                stored.orElse(null) instanceof List<?> before ? pairItems(list, before) : Map.of();
        List<@Nullable Object> result = new ArrayList<>(list);
        for (int i = 0; i < list.size(); i++) {
            Object item = list.get(i);
            if (item != null) {
                result.set(i, visit(path + "[" + i + "]", item, unwrap(counterparts.get(i)), redirected));
            }
        }
        return result;
    }

    private Object visitMap(String path, Map<?, ?> map, Optional<?> stored, boolean redirected) {
        Map<?, ?> before = stored.orElse(null) instanceof Map<?, ?> entries ? entries : Map.of();
        Map<Object, @Nullable Object> result = new LinkedHashMap<>(map);
        map.forEach((key, value) -> {
            if (value != null) {
                String name = VisibleText.sanitize(key.toString(), MAX_QUOTED_KEY);
                result.put(key, visit(path + "[" + name + "]", value, unwrap(before.get(key)), redirected));
            }
        });
        return result;
    }

    private Object visitRecord(String path, Record record, Optional<? extends Record> stored) {
        RecordComponent[] components = COMPONENTS.get(record.getClass());
        List<@Nullable Object> values = valuesOf(record);
        List<Optional<?>> before = new ArrayList<>();
        stored.ifPresent(present -> valuesOf(present).forEach(value -> before.add(unwrap(value))));
        boolean redirected = stored.isPresent() && !recipientsOf(stored.get()).containsAll(recipientsOf(record));
        List<@Nullable Object> result = new ArrayList<>(values);
        for (int i = 0; i < components.length; i++) {
            Object value = values.get(i);
            if (value != null) {
                String field = record instanceof SecretNotation
                        ? path
                        : (path.isEmpty() ? "" : path + ".") + components[i].getName();
                result.set(i, visit(field, value, pairField(value, before, i), redirected));
            }
        }
        return result.equals(values) ? record : construct(record.getClass(), result);
    }

    /** Returns the stored field with the same key, or else the one with the same name. */
    private static Optional<?> pairField(Object value, List<Optional<?>> stored, int index) {
        Optional<?> key = unwrap(value).flatMap(SecretFields::keyOf);
        for (Optional<?> candidate : stored) {
            if (key.isPresent() && candidate.flatMap(SecretFields::keyOf).equals(key)) {
                return candidate;
            }
        }
        return stored.isEmpty() ? Optional.empty() : stored.get(index);
    }

    /**
     * Returns the stored item for each index that has one. Items that look the same in a response are paired first,
     * then those that differ only in their secrets, and then those with the same key.
     */
    private static Map<Integer, Object> pairItems(List<?> declared, List<?> stored) {
        List<@Nullable Object> unpaired = new ArrayList<>(declared);
        List<@Nullable Object> unused = new ArrayList<>(stored);
        Map<Integer, Object> pairs = new HashMap<>();
        for (Function<Object, Optional<?>> identity : IDENTITIES) {
            Map<Object, List<Integer>> candidates = indexesBy(identity, unused);
            indexesBy(identity, unpaired).forEach((id, indexes) -> {
                List<Integer> matches = candidates.getOrDefault(id, List.of());
                if (matches.size() == indexes.size()
                        && canPairInOrder(indexes.stream().map(declared::get).toList())) {
                    for (int i = 0; i < indexes.size(); i++) {
                        pairs.put(indexes.get(i), stored.get(matches.get(i)));
                        unpaired.set(indexes.get(i), null);
                        unused.set(matches.get(i), null);
                    }
                }
            });
        }
        return pairs;
    }

    /** If one of several similar items was edited, a mask in another could stand for the secret that was removed. */
    private static boolean canPairInOrder(List<?> items) {
        return Set.copyOf(items).size() == 1
                || of(items, Optional.empty()).stream()
                        .noneMatch(field -> field.secret().isMask());
    }

    private static Map<Object, List<Integer>> indexesBy(
            Function<Object, Optional<?>> identity, List<@Nullable Object> items) {
        Map<Object, List<Integer>> indexes = new HashMap<>();
        for (int i = 0; i < items.size(); i++) {
            int index = i;
            Optional.ofNullable(items.get(i))
                    .flatMap(identity)
                    .ifPresent(id ->
                            indexes.computeIfAbsent(id, _ -> new ArrayList<>()).add(index));
        }
        return indexes;
    }

    private static Optional<?> keyOf(Object value) {
        return value instanceof SecretScope scope
                ? scope.secretKey().map(key -> List.of(value.getClass(), key))
                : Optional.empty();
    }

    private static Set<String> recipientsOf(Record record) {
        return record instanceof SecretScope scope ? scope.secretRecipients() : Set.of();
    }

    private static Optional<?> unwrap(@Nullable Object value) {
        return value instanceof Optional<?> optional ? optional : Optional.ofNullable(value);
    }

    private static <T> Optional<T> as(Class<T> type, Optional<?> value) {
        return value.filter(type::isInstance).map(type::cast);
    }

    private static List<@Nullable Object> valuesOf(Record record) {
        List<@Nullable Object> values = new ArrayList<>();
        try {
            for (RecordComponent component : COMPONENTS.get(record.getClass())) {
                values.add(component.getAccessor().invoke(record));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + record.getClass(), e);
        }
        return values;
    }

    private static Object construct(Class<?> type, List<@Nullable Object> values) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(COMPONENTS.get(type))
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot copy " + type, e);
        }
    }
}
