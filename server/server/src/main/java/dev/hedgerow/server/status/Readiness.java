package dev.hedgerow.server.status;

import dev.hedgerow.api.ServerStatus.Check;
import java.util.List;

/** Checks whether the server can accept requests. It is called often and must be fast. */
@FunctionalInterface
public interface Readiness {
    /** The results of all checks. */
    List<Check> checks();
}
