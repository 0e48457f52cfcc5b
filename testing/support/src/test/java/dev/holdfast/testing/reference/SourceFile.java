package dev.holdfast.testing.reference;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A parsed production source file. Nothing is compiled, so this module needs no dependency on the others.
 *
 * @param module the module's directory, relative to the repository root
 */
record SourceFile(String module, Path path, CompilationUnitTree unit, Trees trees) {

    static final Path ROOT = Path.of("..", "..");

    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Set<String> NOT_SHIPPED = Set.of("testing", "benchmarks", "quickstart-launcher");

    /** Returns the directories of the modules that make up the services. */
    static List<String> modules() throws IOException {
        return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(match -> match.group(1))
                .filter(module ->
                        !NOT_SHIPPED.contains(Path.of(module).getName(0).toString()))
                .toList();
    }

    static List<SourceFile> parseAll() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<SourceFile> sources = new ArrayList<>();
        for (String module : modules()) {
            try (Stream<Path> paths = Files.walk(ROOT.resolve(module).resolve("src/main/java"));
                    StandardJavaFileManager files =
                            compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
                List<Path> java = paths.filter(path -> path.toString().endsWith(".java"))
                        .sorted()
                        .toList();
                JavacTask task = (JavacTask) compiler.getTask(
                        null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(java));
                for (CompilationUnitTree unit : task.parse()) {
                    sources.add(new SourceFile(
                            module, Path.of(unit.getSourceFile().getName()), unit, Trees.instance(task)));
                }
            }
        }
        return sources;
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
