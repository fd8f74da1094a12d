import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;

private static final Path HOME = Path.of("dist/target/hedgerow");

/** What builds, editors and Python leave among the sources. */
private static final Pattern LEFTOVER = Pattern.compile("target|__pycache__|\\.DS_Store|.*~");

/**
 * Updates the distribution from the checkout in the working directory. Equal files stay untouched,
 * so that the class archives in {@code lib} remain valid.
 *
 * @param arguments the version of Hedgerow, and the class path of the distribution
 */
void main(String[] arguments) throws IOException {
    Map<Path, Path> sources = sources(arguments[0], arguments[1]);
    for (Path file : files(Files.createDirectories(HOME))) {
        if (!sources.containsKey(HOME.relativize(file)) && !file.toString().endsWith(".jsa")) {
            Files.delete(file);
        }
    }
    for (var entry : sources.entrySet()) {
        Path target = HOME.resolve(entry.getKey());
        if (!Files.exists(target) || Files.mismatch(entry.getValue(), target) >= 0) {
            Files.createDirectories(target.getParent());
            // This unlinks the old file, so a server that has it open keeps its content.
            Files.copy(entry.getValue(), target, StandardCopyOption.REPLACE_EXISTING);
        }
    }
    if (!HOME.resolve("bin/hedgerow").toFile().setExecutable(true, false)) {
        throw new IOException("cannot make " + HOME + "/bin/hedgerow executable");
    }
}

/** The source of each file, by its path in the distribution. */
private static Map<Path, Path> sources(String version, String classPath) throws IOException {
    var sources = new TreeMap<Path, Path>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
        String name = Path.of(entry).getFileName().toString();
        if (name.startsWith("hedgerow-")) {
            sources.put(Path.of("lib", name.replace("-" + version, "")), Path.of(entry));
        } else if (name.startsWith("picocli-")) {
            sources.put(Path.of("lib", name), withStackMaps(Path.of(entry)));
        } else if (name.endsWith(".jar") && !name.startsWith("jspecify-")) {
            sources.put(Path.of("lib", name), Path.of(entry));
        }
    }
    for (String name : List.of("compiler.directives", "launcher.options")) {
        sources.put(Path.of("lib", name), Path.of("dist/src", name));
    }
    for (String name : List.of("bin", "helm", "monitoring", "systemd")) {
        files(Path.of("dist", name))
                .forEach(file -> sources.put(Path.of("dist").relativize(file), file));
    }
    try (var shipped =
            Files.newDirectoryStream(Path.of(""), "{LICENSE,NOTICE,*.md,docs,examples}")) {
        for (Path top : shipped) {
            files(top).stream()
                    .filter(file -> !isLeftover(file))
                    .forEach(file -> sources.put(file, file));
        }
    }
    return sources;
}

/**
 * Copies a jar of Java 5 into the class format of Java 6. A class archive omits classes without
 * stack maps, so every command would parse and verify them again.
 */
private static Path withStackMaps(Path jar) throws IOException {
    Path copy = HOME.resolveSibling(jar.getFileName());
    var version = ClassFileVersion.of(ClassFile.JAVA_6_VERSION, 0);
    ClassTransform upgrade =
            ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
                    .andThen((to, part) ->
                            to.with(part instanceof ClassFileVersion ? version : part));
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
            var in = new ZipFile(jar.toFile());
            var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
        ClassFile classes =
                ClassFile.of(
                        ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                        ClassFile.ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(loader).cached()));
        for (ZipEntry entry : in.stream().toList()) {
            byte[] bytes = in.getInputStream(entry).readAllBytes();
            boolean isOld =
                    entry.getName().endsWith(".class")
                            && classes.parse(bytes).majorVersion() < version.majorVersion();
            out.putNextEntry(new ZipEntry(entry));
            out.write(isOld ? classes.transformClass(classes.parse(bytes), upgrade) : bytes);
        }
    }
    return copy;
}

private static boolean isLeftover(Path file) {
    return StreamSupport.stream(file.spliterator(), false)
            .map(Path::toString)
            .anyMatch(LEFTOVER.asMatchPredicate());
}

private static List<Path> files(Path top) throws IOException {
    try (var paths = Files.walk(top)) {
        return paths.filter(Files::isRegularFile).toList();
    }
}
