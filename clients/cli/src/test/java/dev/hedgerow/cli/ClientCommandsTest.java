package dev.hedgerow.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.launcher.ClientCommands;
import dev.hedgerow.cli.session.HelpLayout;
import dev.hedgerow.cli.session.Options;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.SubcommandBinder;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Other tests run commands with all jars, and would not notice that the launcher omits one. */
final class ClientCommandsTest {
    private static final Pattern DESCRIPTOR = Pattern.compile("L([\\w/$]+)[;<]");
    private static final Pattern JAR = Pattern.compile("([^/]+\\.jar)!|([^/]+)/target/classes/");

    @Test
    void commandsReferOnlyToTheirJars() throws IOException {
        assertThat(omittedJars(ClientCommands.NAMES)).isEmpty();
    }

    @Test
    void importRefersToOtherJars() throws IOException {
        assertThat(omittedJars(List.of("import")).keySet())
                .anyMatch(jar -> jar.startsWith("hedgerow-imports"));
    }

    /** The jars that the commands refer to and do not get, each with a chain of references. */
    private static Map<String, String> omittedJars(List<String> commands) throws IOException {
        var chains = new HashMap<String, String>();
        var open = new ArrayDeque<String>();
        for (Class<?> root : roots(commands)) {
            open.add(root.getName().replace('.', '/'));
            chains.put(open.getLast(), root.getSimpleName());
        }
        // It refers to all commands, and loads only the one that runs.
        chains.put("dev/hedgerow/cli/CommandTree", "");

        var omitted = new TreeMap<String, String>();
        while (!open.isEmpty()) {
            String name = open.remove();
            URL file = ClientCommandsTest.class.getResource("/" + name + ".class");
            // The JVM ignores an annotation whose class is missing.
            if (file == null
                    || file.getProtocol().equals("jrt")
                    || name.contains("/annotations/")) {
                continue;
            }
            if (!ClientCommands.needs(jarOf(file))) {
                omitted.putIfAbsent(jarOf(file), chains.get(name));
                continue;
            }
            for (String other : references(file)) {
                if (chains.putIfAbsent(other, chains.get(name) + " > " + other) == null) {
                    open.add(other);
                }
            }
        }
        return omitted;
    }

    private static List<Class<?>> roots(List<String> commands) {
        OutputStream nowhere = OutputStream.nullOutputStream();
        var options = new Options();
        Terminal terminal = Terminal.plain(nowhere, new PrintStream(nowhere, true, UTF_8));
        var session = new Session(options, terminal, Environment.system(), Map.of());
        var root = new CommandLine(options);
        var roots =
                new ArrayList<Class<?>>(
                        List.of(Main.class, SubcommandBinder.class, HelpLayout.class));
        for (String name : commands) {
            if (!name.startsWith("-")) {
                roots.add(CommandTree.holder(name, options, session, root).getClass());
                CommandTree.groupsBelow(name, session).forEach(each -> roots.add(each.getClass()));
            }
        }
        return roots;
    }

    /** A module that is not packaged yet is a directory. */
    private static String jarOf(URL file) {
        Matcher found = JAR.matcher(file.toString());
        assertThat(found.find()).as("the jar of %s", file).isTrue();
        return found.group(1) != null
                ? found.group(1)
                : "hedgerow-" + found.group(2).replace("java", "client");
    }

    private static List<String> references(URL file) throws IOException {
        var names = new ArrayList<String>();
        try (InputStream bytes = file.openStream()) {
            for (PoolEntry entry : ClassFile.of().parse(bytes.readAllBytes()).constantPool()) {
                if (entry instanceof ClassEntry type) {
                    names.add(type.asInternalName());
                } else if (entry instanceof Utf8Entry text) {
                    DESCRIPTOR.matcher(text).results().forEach(each -> names.add(each.group(1)));
                }
            }
        }
        return names;
    }
}
