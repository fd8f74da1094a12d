package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks sizes, and words that do not belong in the repository. */
final class RepositoryIsTidyTest {
    private static final int FILE_LINES_MAX = 800;
    private static final int METHOD_LINES_MAX = 60;
    private static final int TEST_METHOD_LINES_MAX = 80;
    private static final int PATH_LITERALS_MAX = 20;
    private static final List<String> UNFINISHED =
            List.of(
                    "TO" + "DO",
                    "FIX" + "ME",
                    "// XX" + "X",
                    "@Dis" + "abled",
                    "Thread.sl" + "eep(");

    private static List<Path> sources() throws IOException {
        return Checkout.files(".java");
    }

    @Test
    void noFileIsLongerThanOneCanRead() throws IOException {
        var found = new ArrayList<String>();
        for (Path source : sources()) {
            int lines = Files.readAllLines(source).size();
            if (lines > FILE_LINES_MAX) {
                found.add(source + " has " + lines + " lines");
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void sourcesHaveNoOpenTasks() throws IOException {
        var found = new ArrayList<String>();
        for (Path source : sources()) {
            if (UNFINISHED.stream().anyMatch(Files.readString(source)::contains)) {
                found.add(source.toString());
            }
        }
        assertThat(found).isEmpty();
    }

    /** A route is declared once, in {@code api}. */
    @Test
    void fewPathsAreSpelledOutsideOfApi() throws IOException {
        var found = new ArrayList<String>();
        Path root = Repository.root();
        for (Path source : sources()) {
            if (isShippedOutsideOfApi(root.relativize(source).toString())) {
                Files.readAllLines(source).stream()
                        .filter(line -> line.contains("\"/v1/"))
                        .forEach(line -> found.add(source.getFileName() + ": " + line.strip()));
            }
        }
        assertThat(found).hasSizeLessThanOrEqualTo(PATH_LITERALS_MAX);
    }

    private static boolean isShippedOutsideOfApi(String source) {
        return source.contains("/src/main/")
                && !source.startsWith("testing/")
                && !source.contains("/dev/hedgerow/api/");
    }

    @Test
    void everyMethodFitsOnAScreen() throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var units = files.getJavaFileObjectsFromPaths(sources());
            var task = (JavacTask) compiler.getTask(null, files, null, null, null, units);
            var positions = Trees.instance(task).getSourcePositions();
            var tooLong = new ArrayList<String>();
            for (CompilationUnitTree unit : task.parse()) {
                new LongMethods(unit, positions, tooLong).scan(unit, null);
            }
            assertThat(tooLong).isEmpty();
        }
    }

    private static final class LongMethods extends TreeScanner<@Nullable Void, @Nullable Void> {
        private final CompilationUnitTree unit;
        private final SourcePositions positions;
        private final List<String> found;

        LongMethods(CompilationUnitTree unit, SourcePositions positions, List<String> found) {
            this.unit = unit;
            this.positions = positions;
            this.found = found;
        }

        @Override
        public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
            long first = lineOf(positions.getStartPosition(unit, method));
            long last = lineOf(positions.getEndPosition(unit, method));
            boolean test = unit.getSourceFile().getName().contains("/src/test/");
            if (last - first >= (test ? TEST_METHOD_LINES_MAX : METHOD_LINES_MAX)) {
                found.add(unit.getSourceFile().getName() + ":" + first + " " + method.getName());
            }
            return super.visitMethod(method, null);
        }

        private long lineOf(long position) {
            return unit.getLineMap().getLineNumber(position);
        }
    }
}
