package dev.holdfast.testing.reference;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import dev.holdfast.testing.SourceTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A parsed source file. Nothing is compiled, so this module needs no dependency on the others.
 *
 * @param module the module's directory, relative to the repository root
 */
record SourceFile(String module, Path path, CompilationUnitTree unit, DocTrees trees) {

    static final Path ROOT = SourceTree.ROOT;

    private static final Set<String> NOT_SHIPPED = Set.of("testing", "quickstart-launcher");

    /** Returns the directories of the modules that make up the services. */
    static List<String> modules() {
        return SourceTree.all().stream()
                .map(SourceTree::module)
                .distinct()
                .filter(module ->
                        !NOT_SHIPPED.contains(Path.of(module).getName(0).toString()))
                .toList();
    }

    /** Parses the production code of the services. */
    static List<SourceFile> parseAll() throws IOException {
        return parse(mainSources(modules()));
    }

    /** Returns the module of each production source file of these modules, in a stable order. */
    static Map<Path, String> mainSources(List<String> modules) {
        Map<Path, String> sources = new LinkedHashMap<>();
        SourceTree.all().stream()
                .filter(tree -> modules.contains(tree.module()))
                .forEach(tree -> tree.files("main/java").forEach(path -> sources.put(path, tree.module())));
        return sources;
    }

    /** Parses the files that declare these types. */
    static List<SourceFile> parse(Collection<Class<?>> types) throws IOException {
        Map<Path, String> modules = new LinkedHashMap<>();
        for (Class<?> type : types) {
            SourceTree tree = SourceTree.of(type);
            tree.sourcesOf(type).forEach(file -> modules.put(file, tree.module()));
        }
        return parse(modules);
    }

    /** Parses the files, given the module of each. */
    static List<SourceFile> parse(Map<Path, String> modules) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<SourceFile> sources = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null,
                    files,
                    null,
                    List.of("-proc:none"),
                    null,
                    files.getJavaFileObjectsFromPaths(modules.keySet()));
            for (CompilationUnitTree unit : task.parse()) {
                Path path = Path.of(unit.getSourceFile().getName());
                sources.add(
                        new SourceFile(Objects.requireNonNull(modules.get(path)), path, unit, DocTrees.instance(task)));
            }
        }
        return sources;
    }

    /** Returns the name that {@link Class#getCanonicalName} gives a top-level or member type of this file. */
    String canonicalName(ClassTree type) {
        StringBuilder name = new StringBuilder();
        for (Tree enclosing : TreePath.getPath(unit, type)) {
            if (enclosing instanceof ClassTree outer) {
                name.insert(0, "." + outer.getSimpleName());
            }
        }
        return unit.getPackageName() + name.toString();
    }

    /** Returns all nodes of a type, with each node before its children. */
    <T extends Tree> Stream<T> all(Class<T> type) {
        Stream.Builder<T> found = Stream.builder();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (type.isInstance(tree)) {
                    found.add(type.cast(tree));
                }
                return super.scan(tree, null);
            }
        }.scan(unit, null);
        return found.build();
    }

    /** Returns the Javadoc of a declaration, or an empty string. */
    String javadoc(Tree declaration) {
        return Optional.ofNullable(trees.getDocComment(TreePath.getPath(unit, declaration)))
                .orElse("");
    }

    /** Returns the initializer of the first variable with this name. */
    Optional<ExpressionTree> initializer(String name) {
        return all(VariableTree.class)
                .filter(variable -> variable.getName().contentEquals(name) && variable.getInitializer() != null)
                .map(VariableTree::getInitializer)
                .findFirst();
    }

    /** Evaluates literals, their concatenation, and the constants of this file. */
    String constant(ExpressionTree expression) {
        String name = expression.toString().replaceFirst("^[A-Z]\\w*\\.", "");
        return switch (expression) {
            case LiteralTree literal -> String.valueOf(literal.getValue());
            case BinaryTree sum
            when sum.getKind() == Tree.Kind.PLUS -> constant(sum.getLeftOperand()) + constant(sum.getRightOperand());
            default ->
                constant(initializer(name)
                        .filter(_ -> name.matches("[A-Z_0-9]+"))
                        .orElseThrow(() -> new AssertionError(path + ": " + expression
                                + " must be a literal or a constant of this file, so that it can be documented")));
        };
    }
}
