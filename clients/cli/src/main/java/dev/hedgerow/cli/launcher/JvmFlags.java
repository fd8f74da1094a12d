package dev.hedgerow.cli.launcher;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks this JVM which flags it has, because it would refuse to start with one that was removed.
 * {@code IgnoreUnrecognizedVMOptions} would also hide the user's misspelled options.
 */
final class JvmFlags {
    private static final Pattern FLAG = Pattern.compile("-XX:[+-]?(\\w+)");

    private JvmFlags() {}

    /** A diagnostic or experimental flag is known only if this JVM has unlocked its kind. */
    static void removeUnknown(List<String> words) {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
            Matcher flag = FLAG.matcher(rest.next());
            try {
                if (flag.lookingAt()) {
                    var _ = jvm.getVMOption(flag.group(1));
                }
            } catch (IllegalArgumentException _) {
                rest.remove();
            }
        }
    }
}
