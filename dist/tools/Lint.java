import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

private static final List<String> OPTIONS =
        List.of(
                "-proc:none",
                // Error Prone looks for NullAway only if there is such a path
                "--processor-path=dist/tools",
                "-XDcompilePolicy=simple",
                "-XDaddTypeAnnotationsToSymbol=true",
                "--should-stop=ifError=FLOW",
                // the build has generated the classes
                "--should-stop=ifNoError=FLOW");

private static final String PLUGIN =
        "-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true"
                + " -XepOpt:NullAway:JSpecifyMode=true -Xep:MissingSummary:OFF"
                + " -Xep:ArrayRecordComponent:OFF";

private static final Pattern SOURCE_SET = Pattern.compile("(.+?/src/(main|test)/java)/.*");

/**
 * Runs Error Prone and NullAway over files of the built repository. As a part of Maven's
 * compilation they would be loaded, and compiled by the JIT, anew for each set of sources.
 *
 * @param arguments the file that lists their paths
 */
void main(String[] arguments) throws IOException {
    var batches =
            new ConcurrentLinkedQueue<>(
                    Files.readAllLines(Path.of(arguments[0])).stream()
                            .map(Path::of)
                            .collect(Collectors.groupingBy(file -> directoryOf(file)))
                            .entrySet()
                            .stream()
                            // the largest first, so that all threads end together
                            .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
                            .toList());
    long failed =
            IntStream.range(0, Math.min(4, Runtime.getRuntime().availableProcessors()))
                    .parallel()
                    .mapToLong(_ ->
                            Stream.generate(batches::poll)
                                    .takeWhile(Objects::nonNull)
                                    .filter(each -> !passes(each.getKey(), each.getValue()))
                                    .count())
                    .sum();
    System.exit(failed == 0 ? 0 : 1);
}

/** The files of a module's source set are compiled together, and others with their neighbours. */
private static Path directoryOf(Path file) {
    var inModule = SOURCE_SET.matcher(file.toString());
    return inModule.matches() ? Path.of(inModule.group(1)) : file.resolveSibling("");
}

private static boolean isSourceSet(Path directory) {
    return directory.endsWith("src/main/java") || directory.endsWith("src/test/java");
}

/** A file outside the modules may use the distribution, and the libraries of this program. */
private static String classPathOf(Path directory) throws IOException {
    if (isSourceSet(directory)) {
        Path target = directory.resolve("../../../target").normalize();
        return String.join(
                ":",
                target.resolve("classes").toString(),
                target.resolve("test-classes").toString(),
                Files.readString(target.resolve("test.classpath")));
    }
    try (var jars = Files.list(Path.of("dist/target/hedgerow/lib"))) {
        return jars.map(Path::toString)
                .filter(jar -> jar.endsWith(".jar"))
                .collect(Collectors.joining(":", "", ":" + System.getProperty("java.class.path")));
    }
}

private static boolean passes(Path directory, List<Path> sources) {
    var compiler = ToolProvider.getSystemJavaCompiler();
    var findings = new DiagnosticCollector<JavaFileObject>();
    try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
        var options = new ArrayList<>(OPTIONS);
        // A program of one file has no package.
        options.add(isSourceSet(directory) ? PLUGIN : PLUGIN + " -Xep:DefaultPackage:OFF");
        options.addAll(List.of("-classpath", classPathOf(directory)));
        var units = files.getJavaFileObjectsFromPaths(sources);
        // With -Werror, Error Prone would stop after the first file that has a warning.
        var _ = compiler.getTask(null, files, findings, options, null, units).call();
        List<String> exemptions = Files.readAllLines(Path.of("dist/lint/exemptions.txt"));
        List<String> problems =
                findings.getDiagnostics().stream()
                        .filter(each ->
                                each.getKind() != Diagnostic.Kind.NOTE
                                        && !exemptions.contains(exemption(each)))
                        .map(Object::toString)
                        .toList();
        problems.stream().flatMap(String::lines).forEach(line -> IO.println("[ERROR] " + line));
        return problems.isEmpty();
    } catch (IOException e) {
        throw new UncheckedIOException("cannot analyse " + directory + ": build it first", e);
    }
}

/** The line of exemptions.txt that would cover a finding, whose message begins with [CHECK]. */
private static String exemption(Diagnostic<? extends JavaFileObject> finding) {
    String check = finding.getMessage(Locale.ROOT).replaceFirst("(?s)^\\[(\\w+)].*", "$1");
    return "error-prone/%s %s"
            .formatted(check, finding.getSource() == null ? "" : finding.getSource().getName());
}
