import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.JavaFormatterOptions.Style;
import com.google.googlejavaformat.java.RemoveUnusedImports;

private static final Formatter FORMATTER =
        new Formatter(JavaFormatterOptions.builder().style(Style.AOSP).build());

/** Checks or rewrites the layout of every Java source below the repository root. */
void main(String... args) throws Exception {
    var apply = List.of(args).contains("apply");
    var untidy =
            javaSources(Path.of("").toAbsolutePath()).parallelStream()
                    .filter(source -> !isFormatted(source, apply))
                    .toList();
    untidy.forEach(source -> IO.println((apply ? "formatted " : "not formatted: ") + source));
    if (!apply && !untidy.isEmpty()) {
        System.exit(1);
    }
}

/** Whether a source has the layout of the formatter; {@code apply} writes that layout. */
private static boolean isFormatted(Path source, boolean apply) {
    try {
        var before = Files.readString(source);
        var ordered = ImportOrderer.reorderImports(before, Style.GOOGLE);
        var after = FORMATTER.formatSource(RemoveUnusedImports.removeUnusedImports(ordered));
        if (apply && !before.equals(after)) {
            Files.writeString(source, after);
        }
        return before.equals(after);
    } catch (IOException | FormatterException e) {
        throw new IllegalStateException("cannot format " + source, e);
    }
}

private static List<Path> javaSources(Path root) throws IOException {
    try (var files = Files.walk(root)) {
        return files.filter(file -> file.toString().endsWith(".java"))
                .filter(file ->
                        !root.relativize(file)
                                .toString()
                                .matches("(.*/)?(target|node_modules|\\.toolchain)/.*"))
                .sorted()
                .toList();
    }
}
