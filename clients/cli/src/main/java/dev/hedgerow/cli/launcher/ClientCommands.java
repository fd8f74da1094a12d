package dev.hedgerow.cli.launcher;

import java.util.List;

/**
 * The commands that only talk to a server, and the jars that they need. The first lookup of a
 * service opens every jar of the class path, which for all jars is a sixth of such a command's
 * time. {@code ClientCommandsTest} follows the references of their classes.
 */
public final class ClientCommands {
    /** First words of a command line. A command that is not here gets all jars. */
    public static final List<String> NAMES =
            List.of(
                    ("--version -V apply audit blame branch check cherry-pick cluster console diff"
                                    + " doctor erase fleet hide history log mcp memory merge"
                                    + " operation query release revert review rule running-query"
                                    + " schedule schema search status stored-query table tag tenant"
                                    + " token unhide use webhook")
                            .split(" ", -1));

    /** Prefixes of jar names. {@code oauth2-oidc-sdk-} and those after it renew a saved login. */
    private static final List<String> JARS =
            List.of(
                    ("hedgerow-cli hedgerow-client hedgerow-api hedgerow-kernel hedgerow-files picocli- fastcsv-"
                                    + " jackson-annotations- jackson-core- jackson-databind- re2j-"
                                    + " commons-io- jline- oauth2-oidc-sdk- nimbus-jose-jwt- json-smart-"
                                    + " accessors-smart- asm- content-type- lang-tag-")
                            .split(" ", -1));

    private ClientCommands() {}

    /** Whether these commands get the jar with this file name. */
    public static boolean needs(String jar) {
        for (String prefix : JARS) {
            if (jar.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
