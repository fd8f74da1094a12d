package dev.hedgerow.archives;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.UnlistedGraphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Optional;

/** Loads a dump, and returns main to its state at a time before the graph gets its name. */
record TimedRestore(Core core, Principal principal, String name, Instant time) {
    GraphResource.Summary load(InputStream dump, Optional<String> key) {
        String act = "load dump %s at %s".formatted(name, time);
        try {
            return core.catalog().load(principal, name, key, act, run -> stage(dump, run));
        } catch (HedgerowException e) {
            try {
                core.engine().deletion().removeUnlisted();
            } catch (HedgerowException postponed) {
                e.addSuppressed(postponed);
            }
            throw e;
        }
    }

    /** The catalog runs this, with the revert, on the working memory of the principal. */
    private Graphs.Staged stage(InputStream dump, RequestOperation run) {
        Graphs.Staged staged =
                core.graphs().stageDump(run.counted(dump), core.engine().parts().attachments());
        try {
            revert(staged, run);
        } catch (RuntimeException | Error e) {
            staged.close();
            throw e;
        }
        return staged;
    }

    private void revert(Graphs.Staged staged, RequestOperation run) {
        var request =
                new MergeRequest.RevertTo(
                        Branch.MAIN,
                        new ViewAddress.AtTime(Branch.MAIN, time),
                        Optional.empty(),
                        "restore the state of " + time,
                        principal.actor(),
                        Optional.empty());
        try {
            UnlistedGraphs.revert(staged, principal.tenant(), name, request, run::progress);
        } catch (HedgerowException e) {
            if (e.failure().kind() == Failure.Kind.UNAVAILABLE
                    || e.failure() == Failure.CANCELLED) {
                throw e;
            }
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "The backup cannot return to %s; choose another time, or restore without one. %s"
                            .formatted(time, e.getMessage()));
        }
    }
}
