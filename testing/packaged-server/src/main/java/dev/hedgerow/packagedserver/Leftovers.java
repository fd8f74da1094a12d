package dev.hedgerow.packagedserver;

import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Namespaces and file systems of this module have the id of their process in their name. So the
 * next run finds what a killed one left behind.
 */
public final class Leftovers {
    private static final String PREFIX = "hedgerow-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d+)(-.*)?");
    private static final Path MOUNTS = Path.of("/proc/mounts");

    private Leftovers() {}

    /** The beginning of all names of this process. */
    static String name() {
        return PREFIX + ProcessHandle.current().pid();
    }

    /**
     * Removes what belongs to processes that have ended, with the servers that still run there.
     * Does nothing if this process cannot create namespaces either.
     */
    public static void remove() {
        if (NetworkNamespaces.obstacle().isPresent()) {
            return;
        }
        for (String line : SystemCommand.run("ip", "netns", "list").lines().toList()) {
            String namespace = line.split(" ", 2)[0];
            if (isLeftOver(namespace)) {
                removeNamespace(namespace);
            }
        }
        try {
            for (String line : Files.readAllLines(MOUNTS)) {
                String[] mount = line.split(" ", 3);
                if (isLeftOver(mount[0])) {
                    var _ = SystemCommand.run("umount", "--lazy", mount[1]);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isLeftOver(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches() && ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty();
    }

    /** Also ends the processes in the namespace, which would keep it. */
    static void removeNamespace(String namespace) {
        List<String> processes =
                SystemCommand.run("ip", "netns", "pids", namespace).lines().toList();
        processes.forEach(process ->
                ProcessHandle.of(Long.parseLong(process))
                        .ifPresent(ProcessHandle::destroyForcibly));
        try {
            var _ = SystemCommand.run("ip", "netns", "delete", namespace);
        } catch (HedgerowException e) {
            // another process can have removed it at the same time
            if (SystemCommand.run("ip", "netns", "list").contains(namespace)) {
                throw e;
            }
        }
    }
}
