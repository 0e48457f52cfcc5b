package dev.holdfast.testing.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.ThrowsTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that each public or protected method with a {@code throws} clause has a summary, and describes each of those
 * exceptions. An override inherits its documentation.
 */
class ThrowsDocumentationTest {

    /** Selects the files that are worth parsing. */
    private static final Pattern THROWS_CLAUSE = Pattern.compile("(?<!@)throws\\s");

    @Test
    void productionCodeDescribesDeclaredExceptions() throws IOException {
        List<String> modules = new ArrayList<>(SourceFile.modules());
        modules.add("quickstart-launcher");
        Map<Path, String> files = new LinkedHashMap<>();
        for (Map.Entry<Path, String> file : SourceFile.mainSources(modules).entrySet()) {
            if (THROWS_CLAUSE.matcher(Files.readString(file.getKey())).find()) {
                files.put(file.getKey(), file.getValue());
            }
        }

        assertThat(files).isNotEmpty();
        assertThat(findOmissions(files)).isEmpty();
    }

    @Test
    void reportsOmissionsOnlyInPublicApi(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("Store.java"), """
                package example;

                public class Store {
                    public Store() throws IOException {}

                    /**
                     * Reads.
                     *
                     * @throws java.io.IOException if the file is missing
                     * @throws SQLException
                     */
                    protected void read() throws IOException, SQLException, InterruptedException {}

                    /** @throws IOException if the disk is full */
                    public void write() throws IOException {}

                    @Override
                    public void close() throws IOException {}

                    public void clear() {}

                    void compact() throws IOException {}

                    public interface Task {
                        /** Runs. */
                        void run() throws IOException;

                        private void retry() throws IOException {}
                    }

                    static class Internal {
                        public void run() throws IOException {}
                    }
                }
                """);

        assertThat(findOmissions(Map.of(file, "example")))
                .containsExactly(
                        "example.Store.<init> needs a summary",
                        "example.Store.<init> needs @throws IOException with a description",
                        "example.Store.read needs @throws SQLException with a description",
                        "example.Store.read needs @throws InterruptedException with a description",
                        "example.Store.write needs a summary",
                        "example.Store.Task.run needs @throws IOException with a description");
    }

    private static List<String> findOmissions(Map<Path, String> files) throws IOException {
        return SourceFile.parse(files).stream()
                .flatMap(source -> source.all(MethodTree.class)
                        .filter(method -> !method.getThrows().isEmpty() && !isOverride(method))
                        .flatMap(method -> findOmissions(source, method)))
                .toList();
    }

    private static Stream<String> findOmissions(SourceFile source, MethodTree method) {
        TreePath path = TreePath.getPath(source.unit(), method);
        if (!isPublicApi(path)) {
            return Stream.empty();
        }
        DocCommentTree comment = source.trees().getDocCommentTree(path);
        List<String> missing = new ArrayList<>();
        if (comment == null || comment.getFirstSentence().isEmpty()) {
            missing.add("a summary");
        }
        for (Tree exception : method.getThrows()) {
            if (comment == null || !describes(comment, exception)) {
                missing.add("@throws " + exception + " with a description");
            }
        }
        String type = source.canonicalName((ClassTree) path.getParentPath().getLeaf());
        return missing.stream().map(part -> type + "." + method.getName() + " needs " + part);
    }

    private static boolean describes(DocCommentTree comment, Tree exception) {
        return comment.getBlockTags().stream()
                .anyMatch(tag -> tag instanceof ThrowsTree described
                        && simpleName(described.getExceptionName().getSignature())
                                .equals(simpleName(exception.toString()))
                        && !described.getDescription().isEmpty());
    }

    private static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static boolean isOverride(MethodTree method) {
        return method.getModifiers().getAnnotations().stream()
                .anyMatch(
                        annotation -> annotation.getAnnotationType().toString().equals("Override"));
    }

    /** Returns whether the declaration and everything that encloses it are visible outside the package. */
    private static boolean isPublicApi(TreePath path) {
        return switch (path.getLeaf()) {
            case MethodTree method -> isPublicApi(method.getModifiers(), path.getParentPath());
            case ClassTree type -> isPublicApi(type.getModifiers(), path.getParentPath());
            case Tree other -> other instanceof CompilationUnitTree;
        };
    }

    private static boolean isPublicApi(ModifiersTree modifiers, TreePath enclosing) {
        Set<Modifier> flags = modifiers.getFlags();
        boolean isVisible = enclosing.getLeaf().getKind() == Tree.Kind.INTERFACE
                ? !flags.contains(Modifier.PRIVATE)
                : flags.contains(Modifier.PUBLIC) || flags.contains(Modifier.PROTECTED);
        return isVisible && isPublicApi(enclosing);
    }
}
