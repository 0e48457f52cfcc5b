package dev.holdfast.testing.reference;

import static dev.holdfast.testing.reference.ReferencePage.code;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Generates {@code docs/reference/configuration.md} from the {@code @ConfigurationProperties} records, their Javadoc
 * and the YAML files of the services.
 */
class ConfigurationReferenceTest {

    private static final List<String> HEADER = List.of("Setting", "Type", "Default", "Description");
    private static final List<String> SPRING_HEADER = List.of("Spring Boot setting", "Default", "Notes");

    /** The Spring Boot settings that an operator may want to change. The YAML files also have internal ones. */
    private static final Pattern SPRING_SETTINGS =
            Pattern.compile("(spring\\.(datasource|lifecycle)|server\\.(port|shutdown|forward)"
                    + "|management\\.(endpoints|endpoint\\.health\\.show|otlp|tracing)|logging\\.structured).*");

    private static final Pattern CONTAINER = Pattern.compile("(Optional|List|Set|Map)<(?:\\w+,)?(.+)>");
    private static final int MAX_LISTED_CONSTANTS = 12;

    private static final Map<String, String> TYPE_NAMES = Map.ofEntries(
            Map.entry("Duration", "duration"),
            Map.entry("DataSize", "size"),
            Map.entry("int", "integer"),
            Map.entry("long", "integer"),
            Map.entry("Integer", "integer"),
            Map.entry("double", "number"),
            Map.entry("boolean", "boolean"),
            Map.entry("Path", "path"),
            Map.entry("File", "path"),
            Map.entry("URI", "URL"),
            Map.entry("Allowances", "object"));

    private static final Map<String, String> UNITS =
            Map.of("millis", "ms", "seconds", "s", "minutes", "m", "hours", "h", "days", "d");

    private final ReferencePage page = new ReferencePage("configuration.md");
    private final List<Declaration> declarations = new ArrayList<>();
    private final Map<String, String> yamlDefaults = new HashMap<>();
    private final List<String> undescribed = new ArrayList<>();

    private record Declaration(SourceFile source, ClassTree type) {

        Stream<VariableTree> fields() {
            return type.getMembers().stream()
                    .filter(VariableTree.class::isInstance)
                    .map(VariableTree.class::cast);
        }
    }

    @Test
    void describesEverySetting() throws IOException {
        for (String module : SourceFile.modules()) {
            for (String name : List.of("holdfast-defaults.yaml", "holdfast-store.yaml", "application.yaml")) {
                Path file = SourceFile.ROOT
                        .resolve(module)
                        .resolve("src/main/resources")
                        .resolve(name);
                if (Files.exists(file)) {
                    addYaml(
                            module,
                            Files.readAllLines(file),
                            "",
                            new Yaml().compose(new StringReader(Files.readString(file))));
                }
            }
        }
        for (SourceFile source : SourceFile.parseAll()) {
            source.all(ClassTree.class).forEach(type -> declarations.add(new Declaration(source, type)));
        }
        for (Declaration declaration : declarations) {
            values(declaration.source(), declaration.type().getModifiers(), "ConfigurationProperties")
                    .forEach(prefix -> addRecord(prefix, declaration));
        }

        assertThat(undescribed)
                .as("settings without a @param in the Javadoc of their record")
                .isEmpty();
        page.assertUpToDate();
    }

    private void addYaml(String module, List<String> lines, String prefix, Node node) {
        for (NodeTuple entry : ((MappingNode) node).getValue()) {
            String name = prefix + ((ScalarNode) entry.getKeyNode()).getValue();
            if (entry.getValueNode() instanceof MappingNode nested) {
                addYaml(module, lines, name + ".", nested);
            } else if (entry.getValueNode() instanceof ScalarNode value) {
                yamlDefaults.put(name, value.getValue());
                if (SPRING_SETTINGS.matcher(name).matches()) {
                    List<String> comment =
                            lines.subList(0, entry.getKeyNode().getStartMark().getLine()).reversed().stream()
                                    .map(String::strip)
                                    .takeWhile(line -> line.startsWith("# "))
                                    .map(line -> line.substring(2))
                                    .toList();
                    page.add(
                            module,
                            SPRING_HEADER,
                            code(name),
                            code(value.getValue()),
                            String.join(" ", comment.reversed()));
                }
            }
        }
    }

    private void addRecord(String prefix, Declaration owner) {
        owner.fields()
                .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC))
                .forEach(component -> addComponent(prefix, owner, component));
    }

    private void addComponent(String prefix, Declaration owner, VariableTree component) {
        String name = prefix + "."
                + component.getName().toString().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
        String type = component.getType().toString().replaceAll("@\\w+(\\(.*?\\))?|\\s", "");
        Matcher generic = CONTAINER.matcher(type);
        String container = generic.matches() ? generic.group(1) : "";
        String element = container.isEmpty() ? type : generic.group(2);
        boolean isList = container.equals("List") || container.equals("Set");
        name += container.equals("Map") ? ".<key>" : "";

        // Records from other packages are values, such as IDs, that are converted from a string.
        Optional<Declaration> group = find(element, Tree.Kind.RECORD, owner)
                .filter(found -> found.source()
                        .path()
                        .resolveSibling("")
                        .equals(owner.source().path().resolveSibling("")));
        if (group.isPresent()) {
            addRecord(name + (isList ? "[]" : ""), group.get());
            return;
        }
        String description = Javadoc.of(owner.source(), owner.type())
                .param(component.getName().toString());
        if (description.isEmpty()) {
            undescribed.add(name);
        }
        page.add(
                owner.source().module(),
                HEADER,
                code(name),
                (isList ? "list of " : "") + typeName(element, owner) + range(owner.source(), component.getModifiers()),
                defaultValue(name, owner.source(), component.getModifiers()),
                description);
    }

    /** Finds a type by its simple name, preferring the file and then the package of {@code user}. */
    private Optional<Declaration> find(String name, Tree.Kind kind, Declaration user) {
        List<Declaration> named = declarations.stream()
                .filter(each -> each.type().getKind() == kind
                        && each.type().getSimpleName().contentEquals(name))
                .toList();
        Path file = user.source().path();
        return Stream.of(file, file.resolveSibling(name + ".java"))
                .flatMap(path ->
                        named.stream().filter(each -> each.source().path().equals(path)))
                .findFirst()
                .or(() -> named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty());
    }

    private String typeName(String type, Declaration user) {
        List<String> constants = find(type, Tree.Kind.ENUM, user).stream()
                .flatMap(Declaration::fields)
                .filter(field -> field.getInitializer() instanceof NewClassTree
                        && field.getType().toString().equals(type))
                .map(field -> field.getName().toString())
                .toList();
        return constants.isEmpty() || constants.size() > MAX_LISTED_CONSTANTS
                ? TYPE_NAMES.getOrDefault(type, "string")
                : code(constants);
    }

    private static String range(SourceFile source, ModifiersTree modifiers) {
        String min = String.join("", values(source, modifiers, "(Duration)?Min"));
        String max = String.join("", values(source, modifiers, "(Duration)?Max"));
        if (min.isEmpty()) {
            return max.isEmpty() ? "" : ", at most " + max;
        }
        return max.isEmpty() ? ", at least " + min : ", " + min + " to " + max;
    }

    private String defaultValue(String name, SourceFile source, ModifiersTree modifiers) {
        List<String> values = yamlDefaults.containsKey(name)
                ? List.of(yamlDefaults.get(name))
                : values(source, modifiers, "DefaultValue");
        if (!String.join("", values).isEmpty()) {
            return code(values);
        }
        boolean required =
                annotations(modifiers, "Not(Null|Blank|Empty)").findAny().isPresent()
                        && annotations(modifiers, "DefaultValue").findAny().isEmpty();
        return required ? "required" : "";
    }

    /** Returns the arguments of the matching annotations, with a unit suffix for those of a duration. */
    private static List<String> values(SourceFile source, ModifiersTree modifiers, String annotation) {
        List<String> values = new ArrayList<>();
        for (ExpressionTree argument : annotations(modifiers, annotation)
                .flatMap(each -> each.getArguments().stream())
                .toList()) {
            String key = argument instanceof AssignmentTree named
                    ? named.getVariable().toString()
                    : "value";
            ExpressionTree value = argument instanceof AssignmentTree named ? named.getExpression() : argument;
            if (key.equals("value") || key.equals("prefix") || UNITS.containsKey(key)) {
                List<? extends ExpressionTree> items =
                        value instanceof NewArrayTree array ? array.getInitializers() : List.of(value);
                items.forEach(item -> values.add(source.constant(item) + UNITS.getOrDefault(key, "")));
            }
        }
        return values;
    }

    private static Stream<? extends AnnotationTree> annotations(ModifiersTree modifiers, String namePattern) {
        return modifiers.getAnnotations().stream()
                .filter(each -> each.getAnnotationType().toString().matches(namePattern));
    }
}
