import javax.tools.ToolProvider;

private static final List<String> OPTIONS =
        List.of(
                "-proc:none",
                // Error Prone looks for NullAway only if there is such a path
                "--processor-path=dist/tools",
                "-XDcompilePolicy=simple",
                "-XDaddTypeAnnotationsToSymbol=true",
                "--should-stop=ifError=FLOW",
                "-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true"
                        + " -XepOpt:NullAway:JSpecifyMode=true -Xep:MissingSummary:OFF"
                        + " -Xep:ArrayRecordComponent:OFF");

/**
 * Runs Error Prone and NullAway over the built modules of the repository. As a part of Maven's
 * compilation they would be loaded, and compiled by the JIT, anew for each set of sources.
 *
 * @param arguments the source sets, such as {@code main,test}
 */
void main(String[] arguments) throws IOException {
    var sources = new ConcurrentLinkedQueue<Path>();
    Pattern.compile("<module>(.*)</module>")
            .matcher(Files.readString(Path.of("pom.xml")))
            .results()
            .map(module -> Path.of(module.group(1)))
            .flatMap(each ->
                    Stream.of(arguments[0].split(",")).map(set -> each.resolve("src", set, "java")))
            .filter(Files::isDirectory)
            .forEach(sources::add);
    long failed =
            IntStream.range(0, Math.min(4, Runtime.getRuntime().availableProcessors()))
                    .parallel()
                    .mapToLong(_ ->
                            Stream.generate(sources::poll)
                                    .takeWhile(Objects::nonNull)
                                    .filter(each -> !passes(each))
                                    .count())
                    .sum();
    System.exit(failed == 0 ? 0 : 1);
}

private static boolean passes(Path sources) {
    var compiler = ToolProvider.getSystemJavaCompiler();
    Path target = sources.resolve("../../../target").normalize();
    var findings = new StringWriter();
    try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
            var tree = Files.walk(sources)) {
        var options = new ArrayList<>(OPTIONS);
        String libraries = Files.readString(target.resolve("test.classpath"));
        options.addAll(List.of("-classpath", target.resolve("classes") + ":" + libraries));
        options.addAll(List.of("-d", target.resolve("lint").toString()));
        var units =
                files.getJavaFileObjectsFromPaths(
                        tree.filter(file -> file.toString().endsWith(".java")).toList());
        boolean passes = compiler.getTask(findings, files, null, options, null, units).call();
        findings.toString().lines().forEach(line -> IO.println("[ERROR] " + line));
        // With -Werror, Error Prone would stop after the first file that has a warning.
        return passes && !findings.toString().contains("warning: ");
    } catch (IOException e) {
        throw new UncheckedIOException("cannot analyse " + sources + ": build it first", e);
    }
}
