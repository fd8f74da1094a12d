package dev.hedgerow.server.openapi;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The Javadoc of a type or a constant as Markdown. The JDK's compiler finds it in the source file.
 *
 * @param components the {@code param} tags by name
 */
record RecordComments(String summary, Map<String, String> components) {

    /** The comments of each parsed file, by the simple name of the type or constant. */
    private static final Map<Class<?>, Map<String, String>> FILES = new ConcurrentHashMap<>();

    static RecordComments of(Class<?> type) {
        return of(type, type.getSimpleName());
    }

    /** The comment of a type or constant in the file of a type. */
    static RecordComments of(Class<?> neighbour, String name) {
        Map<String, String> file =
                FILES.computeIfAbsent(neighbour.getNestHost(), RecordComments::parse);
        String[] parts = Objects.requireNonNull(file.get(name)).split("@param\\s+", -1);
        var components = new HashMap<String, String>();
        for (int i = 1; i < parts.length; i++) {
            String[] tag = parts[i].split("\\s+", 2);
            components.put(tag[0], markdown(tag[1]));
        }
        return new RecordComments(markdown(parts[0]), components);
    }

    private static String markdown(String javadoc) {
        var blocks = new ArrayList<String>();
        String[] parts = javadoc.split("<pre>\\{@code|}</pre>", -1);
        for (int i = 0; i < parts.length; i++) {
            if (i % 2 == 1) {
                blocks.add(
                        parts[i].stripTrailing().stripIndent().strip().indent(4).stripTrailing());
            } else {
                Stream.of(parts[i].split("<p>", -1))
                        .map(RecordComments::paragraph)
                        .forEach(blocks::add);
            }
        }
        blocks.removeIf(String::isEmpty);
        return String.join("\n\n", blocks);
    }

    private static String paragraph(String javadoc) {
        String text =
                javadoc.strip()
                        .replaceAll("\\s+", " ")
                        .replaceAll("\\{@(?:code|link) #?((?:[^{}]|\\{[^{}]*})*)}", "`$1`");
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private static Map<String, String> parse(Class<?> topLevel) {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var source = files.getJavaFileObjects(Repository.source(topLevel.getName()));
            // the search for annotation processors would open every jar, for each file
            var options = List.of("-proc:none");
            var task = (JavacTask) compiler.getTask(null, files, null, options, null, source);
            var comments = new HashMap<String, String>();
            new TreePathScanner<Void, Void>() {
                @Override
                public Void visitClass(ClassTree tree, Void unused) {
                    String comment = Trees.instance(task).getDocComment(getCurrentPath());
                    comments.put(tree.getSimpleName().toString(), Objects.toString(comment, ""));
                    return super.visitClass(tree, null);
                }

                @Override
                public Void visitVariable(VariableTree tree, Void unused) {
                    String comment = Trees.instance(task).getDocComment(getCurrentPath());
                    comments.putIfAbsent(tree.getName().toString(), Objects.toString(comment, ""));
                    return null;
                }
            }.scan(task.parse().iterator().next(), null);
            return comments;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
