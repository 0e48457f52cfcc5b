package dev.holdfast.testing.reference;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EndElementTree;
import com.sun.source.doctree.EntityTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The Javadoc of a type, as Markdown sentences for generated documentation.
 *
 * <p>Each text starts with a capital letter and ends with a period. <code>{&#64;code}</code> becomes a code span. A
 * <code>{&#64;link}</code> becomes its label, or else a code span with the name of its target.
 *
 * @param summary the first sentence, or an empty string
 * @param params the text of each {@code @param} tag, by name
 */
public record Javadoc(String summary, Map<String, String> params) {

    /**
     * Reads the Javadoc of types from the sources in this repository.
     *
     * @throws IllegalArgumentException if a type has no source file, or its Javadoc has a tag that cannot be rendered
     */
    public static Map<Class<?>, Javadoc> read(Collection<Class<?>> types) {
        Map<String, Class<?>> byName =
                types.stream().distinct().collect(Collectors.toMap(Class::getCanonicalName, type -> type));
        Map<Class<?>, Javadoc> found = new HashMap<>();
        try {
            for (SourceFile source : SourceFile.parse(types)) {
                source.all(ClassTree.class).forEach(declaration -> {
                    Class<?> type = byName.get(source.canonicalName(declaration));
                    if (type != null) {
                        found.put(type, of(source, declaration));
                    }
                });
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    static Javadoc of(SourceFile source, ClassTree type) {
        DocTrees trees = source.trees();
        DocCommentTree comment = trees.getDocCommentTree(TreePath.getPath(source.unit(), type));
        if (comment == null) {
            return new Javadoc("", Map.of());
        }
        Map<String, String> params = new HashMap<>();
        for (DocTree tag : comment.getBlockTags()) {
            if (tag instanceof ParamTree param && !param.isTypeParameter()) {
                params.put(param.getName().toString(), sentences(source, param.getDescription()));
            }
        }
        return new Javadoc(sentences(source, comment.getFirstSentence()), params);
    }

    /** Returns the text of a {@code @param} tag, or an empty string. */
    public String param(String name) {
        return params.getOrDefault(name, "");
    }

    private static String sentences(SourceFile source, List<? extends DocTree> content) {
        String text = markdown(source, content).strip().replaceAll("\\s+", " ");
        if (text.isEmpty()) {
            return text;
        }
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    private static String markdown(SourceFile source, List<? extends DocTree> content) {
        return content.stream().map(node -> markdown(source, node)).collect(Collectors.joining());
    }

    private static String markdown(SourceFile source, DocTree node) {
        return switch (node) {
            case TextTree text -> text.getBody();
            case LiteralTree code
            when code.getKind() == DocTree.Kind.CODE ->
                ReferencePage.code(code.getBody().getBody());
            case LiteralTree literal -> literal.getBody().getBody();
            case LinkTree link when !link.getLabel().isEmpty() -> markdown(source, link.getLabel());
            case LinkTree link ->
                ReferencePage.code(link.getReference().getSignature().replaceAll("\\(.*|^[^(]*[#.]", ""));
            case EntityTree entity -> source.trees().getCharacters(entity);
            case StartElementTree _, EndElementTree _ -> "";
            default -> throw new IllegalArgumentException(source.path() + ": cannot render " + node + " as Markdown");
        };
    }
}
