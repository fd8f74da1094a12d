package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Digests;
import dev.hedgerow.core.Permissions;
import dev.hedgerow.core.Principal;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Ids;
import java.util.HexFormat;
import java.util.Optional;

/** Names the branch of an undo, among those that its caller may write. */
final class UndoBranches {
    private static final String UNDO = "undo/";
    private static final int SUFFIX_BYTES = 4;
    private static final int NAME_MAX = 100;

    private UndoBranches() {}

    /** Nobody can have prepared a branch of this name, and a repeated request finds its own. */
    static String name(
            Core core, Principal principal, Graph graph, String review, Optional<String> key) {
        String secret = principal.own(key).orElseGet(new Ids(core.environment())::body);
        String suffix = HexFormat.of().formatHex(Digests.sha256(secret), 0, SUFFIX_BYTES);
        String own =
                Permissions.branchPrefix(
                        principal, grant -> grant.includes(graph.id(), graph.entry().name()));
        String prefix = own.endsWith(UNDO) ? own : own + UNDO;
        String name = prefix + review + "-" + suffix;
        return name.length() <= NAME_MAX ? name : prefix + suffix;
    }
}
