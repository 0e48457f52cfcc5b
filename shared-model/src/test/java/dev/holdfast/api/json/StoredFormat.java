package dev.holdfast.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.testing.SourceTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;

/**
 * Pins the JSON shape of stored documents with golden files. Stored JSON uses Java field names, so a rename would
 * otherwise silently drop data.
 *
 * <p>A golden file has one line for each leaf of the document, with its path and its type or enum constants. In a
 * path, {@code ?} marks an optional value, {@code []} an array, <code>{}</code> a map and {@code (type=x)} a subtype.
 * Class names and field order are not part of the format. Run the test with {@code -Dholdfast.formats.write=true} to
 * rewrite the file.
 */
public final class StoredFormat {

    private static final String WRITE_PROPERTY = "holdfast.formats.write";
    private static final JsonMapper JSON = HoldfastJson.jsonMapper();
    private static final SerializationConfig CONFIG = JSON.serializationConfig();

    private final ClassIntrospector introspector =
            CONFIG.classIntrospectorInstance().forOperation(CONFIG);
    private final SortedSet<String> lines = new TreeSet<>();
    private final List<JavaType> ancestors = new ArrayList<>();

    private StoredFormat() {}

    /** Compares the shape of {@code type} with {@code src/test/resources/formats/<name>.txt} beside the calling test. */
    public static void verify(String name, Class<?> type) {
        verify(name, Map.of(name, type));
    }

    /** Compares several documents, keyed by where they are stored, with one golden file. */
    public static void verify(String name, Map<String, ? extends Type> documents) {
        Class<?> test = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(type -> type != StoredFormat.class)
                        .findFirst())
                .orElseThrow();
        Path file = SourceTree.of(test).directory().resolve("test/resources/formats", name + ".txt");
        String actual = describe(documents);
        try {
            if (Boolean.getBoolean(WRITE_PROPERTY)) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, actual);
            }
            assertThat(file)
                    .as("see \"Change a stored format\" in CONTRIBUTING.md, then run with -D%s=true", WRITE_PROPERTY)
                    .hasContent(actual);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    static String describe(Map<String, ? extends Type> documents) {
        StoredFormat format = new StoredFormat();
        documents.forEach((name, type) -> format.visit(name, JSON.constructType(type)));
        return String.join("\n", format.lines) + "\n";
    }

    private void visit(String path, JavaType type) {
        Class<?> raw = type.getRawClass();
        if (type.isReferenceType()) {
            visit(path + "?", type.getReferencedType());
        } else if (type.isMapLikeType()) {
            visit(
                    path + (type.getKeyType().isEnumType() ? "{" + constants(type.getKeyType()) + "}" : "{}"),
                    type.getContentType());
        } else if (type.isContainerType()) {
            visit(path + "[]", type.getContentType());
        } else if (type.isEnumType()) {
            lines.add(path + ": " + constants(type));
        } else if (raw.isPrimitive() || raw.getName().startsWith("java.")) {
            lines.add(path + ": "
                    + ClassUtils.resolvePrimitiveIfNecessary(raw)
                            .getSimpleName()
                            .toLowerCase(Locale.ROOT));
        } else if (ancestors.contains(type)) {
            lines.add(path + ": recursive");
        } else {
            ancestors.add(type);
            visitObject(path, type);
            ancestors.removeLast();
        }
    }

    private void visitObject(String path, JavaType type) {
        AnnotatedClass annotated = introspector.introspectClassAnnotations(type);
        JsonTypeInfo typeInfo = annotated.getAnnotation(JsonTypeInfo.class);
        if (typeInfo != null && type.isAbstract()) {
            for (NamedType subtype : CONFIG.getSubtypeResolver().collectAndResolveSubtypesByClass(CONFIG, annotated)) {
                if (!subtype.getType().isInterface()) {
                    String name = subtype.hasName()
                            ? subtype.getName()
                            : subtype.getType().getSimpleName();
                    visit(path + "(" + typeInfo.property() + "=" + name + ")", JSON.constructType(subtype.getType()));
                }
            }
            return;
        }
        BeanDescription bean = introspector.introspectForSerialization(type, annotated);
        AnnotatedMember value = bean.findJsonValueAccessor();
        if (value != null) {
            visit(path, value.getType());
        } else if (bean.findProperties().isEmpty()) {
            lines.add(path + ": empty");
        } else {
            bean.findProperties()
                    .forEach(property -> visit(path + "." + property.getName(), property.getPrimaryType()));
        }
    }

    private static String constants(JavaType type) {
        return String.join(
                " | ",
                Arrays.stream(type.getRawClass().getEnumConstants())
                        .map(JSON::writeValueAsString)
                        .sorted()
                        .toList());
    }
}
